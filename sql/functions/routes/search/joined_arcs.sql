create or replace function core.joined_arcs(p_arcs text, p_other_arcs text, p_city_id integer, p_other_id integer)
returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_query text;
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

    select format(
        $query$
        select * from (%s) as a where arc not in (-13, -14)
        union all
        select * from (%s) as b where arc not in (-11, -12)
        union all
        select -100 - row_number() over (), u.source, u.target, 0, 0, u.at, u.at, 0
        from unnest(%L::bigint[], %L::bigint[], %L::point[]) as u (source, target, at)
        $query$,
        p_arcs, p_other_arcs, array_agg(a.vertex_id), array_agg(b.vertex_id), array_agg(point(a.x_m, a.y_m))
    ) into v_query
    from corners as a
    inner join corners as b on b.x_m = a.x_m and b.y_m = a.y_m
    where a.city_id = p_city_id and b.city_id = p_other_id
    having count(*) > 0;
    return v_query;
end
$$;

comment on function core.joined_arcs(text, text, integer, integer) is
'Build one query for the arcs (core.path_arcs) of both the start city and the destination city of a walk. It adds arcs of zero length, with ids from -101 downwards, between the vertices that have the same position in both maps. Returns null if there are none, or if the maps are in different UTM zones.';
grant execute on function core.joined_arcs(text, text, integer, integer) to saferoute_api;
