create or replace function core.shared_corners(
    p_city_id integer, p_other_id integer,
    out vertex_ids bigint[], out other_ids bigint[], out places point[]
)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- Skip places at which one map has several vertices. The import splits a vertex like that at a barrier, and joining
    -- the maps there could lead a route through the barrier.
    with corners as (
        select c.city_id, min(v.vertex_id) as vertex_id, v.x_m, v.y_m
        from core.cities as c
        inner join core.cities as o on o.utm_srid = c.utm_srid and o.city_id in (p_city_id, p_other_id) and o.city_id <> c.city_id
        inner join core.road_vertices as v on v.city_id = c.city_id and v.geom && o.walkable_bounds
        where c.city_id in (p_city_id, p_other_id)
        group by c.city_id, v.x_m, v.y_m
        having count(*) = 1
    )

    select array_agg(a.vertex_id), array_agg(b.vertex_id), array_agg(point(a.x_m, a.y_m))
    into vertex_ids, other_ids, places
    from corners as a
    inner join corners as b on b.x_m = a.x_m and b.y_m = a.y_m
    where a.city_id = p_city_id and b.city_id = p_other_id;
end
$$;

comment on function core.shared_corners(integer, integer) is
'Returns the junctions that two cities'' maps have in common, where a walk may cross from one map to the other. They are vertices at the same position in both maps, which must be in the same UTM zone. Returns null if there are none.';
grant execute on function core.shared_corners(integer, integer) to saferoute_api;
