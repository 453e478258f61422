create or replace function core.crimes_in_cells(p_cells text[], p_times timestamptz[], p_earlier interval default '0')
returns table (
    source text, source_id text, occurred_at timestamptz, cell text, time_precision text, category text,
    published_category text, geom geometry
)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
as $$
declare
    v_month record;
begin
    for v_month in
        select array_agg(distinct u.cell) as cells, min(u.at) - p_earlier as since, max(u.at) as until
        from unnest(p_cells, p_times) as u (cell, at) group by date_trunc('month', u.at, 'UTC')
    loop
        return query
        select d.source, d.source_id, d.occurred_at, d.cell, d.time_precision, d.category, d.published_category, d.geom
        from core.crime_data as d
        where d.cell = any(v_month.cells) and d.occurred_at between v_month.since and v_month.until;
    end loop;
end
$$;

comment on function core.crimes_in_cells(text[], timestamptz[], interval) is
'Takes pairs of a geohash cell and a time. For each month, it returns the crimes of those cells from p_earlier before '
'the first time to the last. A join with core.crime_data would open and lock every partition.';
