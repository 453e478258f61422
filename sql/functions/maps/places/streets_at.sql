create or replace function core.streets_at(
    p_city_id integer, p_position geometry, out street text, out distance_m float8, out cross_street text
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set enable_bitmapscan = 'off'
set jit = 'off'
as $$
declare
    v_box constant geometry := core.expand_metres(p_position, 300);
    -- Scale longitudes by this factor when measuring, because away from the equator a degree east is shorter than a
    -- degree north.
    v_east constant float8 := cos(radians(st_y(p_position)));
    v_at constant geometry := st_scale(p_position, v_east, 1);
begin
    with
    near as materialized (
        select e.name, e.source, e.target, e.level, 111195 * st_distance(st_scale(e.geom, v_east, 1), v_at) as metres
        from (
            select coalesce(r.name, r.sidewalk_of) as name, r.source, r.target, r.level, r.geom
            from core.road_edges as r
            where r.geom && v_box and r.city_id + 0 = p_city_id and coalesce(r.name, r.sidewalk_of) is not null
            order by r.geom <-> p_position
            limit 40
        ) as e
    ),

    -- A phone that has a position is in the open air, so a tunnel is named only if no street is near. A bridge must be
    -- 10 m nearer than a street on the ground.
    nearest as (
        select n.name, n.metres
        from near as n
        where n.metres <= case when n.level < 0 then 30 else 200 end
        order by n.level < 0, n.metres + 10 * n.level, n.name
        limit 1
    )

    select s.name, s.metres, (
        select o.name
        from near as o
        where o.name <> s.name and o.metres <= 300 and o.level >= 0
        order by array[o.source, o.target] && array(select unnest(array[n.source, n.target]) from near as n where n.name = s.name) desc,
            o.metres, o.name
        limit 1
    )
    into street, distance_m, cross_street
    from nearest as s;
end
$$;

comment on function core.streets_at(integer, geometry) is
'Returns the nearest named street within 200 m of a position (EPSG:4326), its distance in metres, and the nearest cross street. If no street crosses or joins it within 300 m, the nearest other street is returned as the cross street. Underground ways are avoided.';
grant execute on function core.streets_at(integer, geometry) to saferoute_api, saferoute_tasks;
