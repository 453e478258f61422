create or replace function core.is_cut_off(p_watch core.watches, p_at_m geometry, p_accuracy_m float8) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_barriers_m geometry;
begin
    -- Maps rarely have the gate of a front garden, and only the route shows which side is the front.
    if p_watch.route_m is null
        or st_distance(st_linesubstring(p_watch.route_m, 1 - 60 / greatest(st_length(p_watch.route_m), 60), 1), p_at_m) <= 20 + p_accuracy_m then
        return false;
    end if;
    select st_collect(d.geom) into v_barriers_m
    from core.barriers as b cross join lateral st_dump(b.line_m) as d
    where b.line_m && st_expand(p_at_m, 50) and st_srid(b.line_m) = st_srid(p_at_m);
    return coalesce(
        st_distance(st_intersection(v_barriers_m, st_shortestline(p_at_m, p_watch.building_m)), p_at_m) > p_accuracy_m / 2
        and st_distance(p_watch.building_m, p_at_m) > greatest(p_accuracy_m, 10)
        and st_intersects(v_barriers_m, st_makeline(p_at_m, p_watch.door_m)), false);
end
$$;

comment on function core.is_cut_off(core.watches, geometry, float8) is
'Returns whether a fence, water or a railway clearly separates a position (in projected metres) from the building and the door of a watch''s destination. That is never so beside the last 60 m of the route, or without a route.';
grant execute on function core.is_cut_off(core.watches, geometry, float8) to saferoute_api, saferoute_tasks;
