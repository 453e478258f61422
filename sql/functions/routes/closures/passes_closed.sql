create or replace function core.passes_closed(
    p_city core.cities, p_line geometry, p_ours geometry, p_at timestamptz, p_speed_mps float8 default null
) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select exists (
    select from (values (st_startpoint(p_ours)::point, st_endpoint(p_ours)::point)) as o (from_at, to_at)
    cross join core.walk_minutes(p_city.city_id, p_at, core.likely_duration(o.from_at <-> o.to_at, p_speed_mps)) as w
    cross join (
        select distinct n.edge_id, n.source, n.target
        from st_subdivide(p_line, 16) as piece
        -- Each offset 0 keeps the planner from reading a whole table instead of looking its rows up.
        cross join lateral (
            select r.edge_id, r.source, r.target from core.road_links as r
            where r.bounds && box(st_expand(piece, 4)) and r.city_id + 0 = p_city.city_id
            offset 0
        ) as n
    ) as l
    cross join lateral (
        select c.edge_id, c.vertex_id from core.closures_during(w, o.from_at, o.to_at, 0) as c
        where c.edge_id = l.edge_id or c.vertex_id in (l.source, l.target)
        offset 0
    ) as k
    cross join lateral (
        select st_lineinterpolatepoint(core.line_in_metres(e.geom, p_city.utm_srid), 0.5) as at
        from core.road_edges as e where e.edge_id = k.edge_id
        union all
        select st_transform(v.geom, p_city.utm_srid)
        from core.road_vertices as v where v.vertex_id = k.vertex_id
    ) as p
    where st_dwithin(p_line, p.at, 3) and not st_dwithin(p_ours, p.at, 3)
)
$$;

comment on function core.passes_closed(core.cities, geometry, geometry, timestamptz, float8) is
'Returns whether a route that starts at p_at passes a closed gate or way. Closures that our own route p_ours also passes do not count, because a walker who starts inside a closed area must be allowed to leave it. Both lines are in metres of the city''s UTM zone.';
grant execute on function core.passes_closed(core.cities, geometry, geometry, timestamptz, float8) to saferoute_tasks;
