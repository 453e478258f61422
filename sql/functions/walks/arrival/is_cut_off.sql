create or replace function core.is_cut_off(p_watch core.watches, p_at_m geometry, p_accuracy_m float8) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- A destination without a building may be a station on its tracks, unless core.with_door has made it its own door.
    v_house_m constant geometry := coalesce(p_watch.building_m, case when st_distance(p_watch.door_m, p_watch.destination_m) = 0 then p_watch.destination_m end);
    -- Maps rarely have the gate of a front garden, and only the route shows which side is the front.
    v_may_be_front constant boolean := p_watch.route_m is null
        or st_distance(st_linesubstring(p_watch.route_m, 1 - 60 / greatest(st_length(p_watch.route_m), 60), 1), p_at_m) <= 20 + p_accuracy_m;
    v_barriers_m geometry;
begin
    select st_collect(d.geom) into v_barriers_m
    from core.barriers as b cross join lateral st_dump(b.line_m) as d
    where b.line_m && st_expand(p_at_m, 50) and st_srid(b.line_m) = st_srid(p_at_m) and not (b.kind = 'fence' and v_may_be_front);
    return coalesce(
        st_maxdistance(st_intersection(v_barriers_m, st_shortestline(p_at_m, v_house_m)), p_at_m) > p_accuracy_m / 2
        and st_distance(v_house_m, p_at_m) > greatest(p_accuracy_m, 10)
        and st_intersects(v_barriers_m, st_shortestline(p_at_m, coalesce(p_watch.door_m, v_house_m))), false);
end
$$;

comment on function core.is_cut_off(core.watches, geometry, float8) is
'Returns whether a fence, a cliff, water or a railway clearly separates a position (in projected metres) from the house and the nearest door of a watch''s destination. Fences do not count beside the last 60 m of the route, or without a route.';
grant execute on function core.is_cut_off(core.watches, geometry, float8) to saferoute_api, saferoute_tasks;
