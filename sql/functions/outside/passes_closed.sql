create or replace function core.passes_closed(
    p_city core.cities, p_line geometry, p_ours geometry, p_at timestamptz
) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select exists (
    select from (
        select core.closed_at(
            array[p_city.city_id], p_at, st_startpoint(p_ours)::point, st_endpoint(p_ours)::point) as closed
        where exists (select from core.road_closures as c where c.city_id = p_city.city_id)
    ) as k
    cross join lateral (
        select st_lineinterpolatepoint(core.line_in_metres(e.geom, p_city.utm_srid), 0.5) as at
        from core.road_edges as e where e.edge_id = any((k.closed).edge_ids)
        union all
        select st_transform(v.geom, p_city.utm_srid)
        from core.road_vertices as v where v.vertex_id = any((k.closed).vertex_ids)
    ) as p
    where st_dwithin(p_line, p.at, 3) and not st_dwithin(p_ours, p.at, 3)
)
$$;

comment on function core.passes_closed(core.cities, geometry, geometry, timestamptz) is
'Returns whether a route that starts at p_at passes a closed gate or way. Closures that our own route p_ours also passes do not count, because a walker who starts inside a closed area must be allowed to leave it. Both lines are in metres of the city''s UTM zone.';
grant execute on function core.passes_closed(core.cities, geometry, geometry, timestamptz) to saferoute_tasks;
