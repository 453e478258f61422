create or replace function core.stored_piles_notes(p_points jsonb) returns text[]
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
select array(
    select format('Earlier files have left crimes on these points: %s. Import those files again', count(*))
    from (
        select array_agg(distinct c.cell) as cells, array_agg(distinct c.source) as sources, min(c.occurred_at) as since
        from core.crime_candidates as c
        where c.reason = 'pile' and p_points <> '[]'
    ) as f
    cross join unnest(f.cells) as u (cell)
    cross join lateral core.crimes_in_cells(array[u.cell], array[f.since], '2 years') as d
    inner join jsonb_to_recordset(p_points) as p (lon float8, lat float8, category text)
        on st_x(d.geom) = p.lon and st_y(d.geom) = p.lat and d.category = coalesce(p.category, d.category)
    where d.source = any(f.sources) and d.occurred_at < f.since
    having count(*) > 0
)
$$;

comment on function core.stored_piles_notes(jsonb) is
'Returns a note if crimes of the two years before the staged file are stored on its placeholder points, because the '
'earlier files were too small to show them.';
