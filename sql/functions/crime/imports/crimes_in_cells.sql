create or replace function core.crimes_in_cells(p_cells text[], p_first timestamptz, p_last timestamptz)
returns table (
    source text, source_id text, occurred_at timestamptz, cell text, time_precision text, category text,
    published_category text, geom geometry
)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
as $$
begin
    return query
    select d.source, d.source_id, d.occurred_at, d.cell, d.time_precision, d.category, d.published_category, d.geom
    from core.crime_data as d
    where d.cell = any(p_cells) and d.occurred_at between p_first and p_last;
end
$$;

comment on function core.crimes_in_cells(text[], timestamptz, timestamptz) is
'Returns the crimes of some geohash cells between two times, inclusive. Imports call it once for each month that they'
' need, because a join with core.crime_data would open and lock every partition.';
