create or replace function core.free_stretch(
    p_edge_id bigint, p_fraction float8, p_utm_srid integer, p_circles circle[], out begins float8, out ends float8
)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    coalesce(max(f.fraction) filter (where f.fraction <= p_fraction), 0),
    coalesce(min(f.fraction) filter (where f.fraction >= p_fraction), 1)
from core.road_edges as e
cross join lateral st_setsrid(core.line_in_metres(e.geom, p_utm_srid), 0) as m (line)
cross join unnest(p_circles) as c (area)
cross join lateral st_dumppoints(st_intersection(m.line, st_buffer(center(c.area)::geometry, radius(c.area), 32))) as p
cross join lateral st_linelocatepoint(m.line, p.geom) as f (fraction)
where e.edge_id = p_edge_id
$$;

comment on function core.free_stretch(bigint, float8, integer, circle[]) is
'Returns the fractions of an edge between which one can walk from p_fraction without entering a circle (metres of the '
'UTM zone).';
grant execute on function core.free_stretch(bigint, float8, integer, circle[]) to saferoute_api;
