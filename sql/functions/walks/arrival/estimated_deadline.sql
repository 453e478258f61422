create or replace function core.estimated_deadline(p_watch core.watches, p_is_new_route boolean, p_now timestamptz)
returns timestamptz
language plpgsql stable parallel safe security invoker
as $$
declare
    -- Without a route, allow for streets that are not straight, and for a detour to a bridge or around a park.
    c_detour_factor constant float8 := 1.5;
    c_detour_m constant float8 := 400;
    c_round_trip_m constant float8 := 50;
    c_unknown_way constant interval := '1 hour';
    c_longest constant interval := '24 hours';
    v_at_m geometry;
    v_passed float8 := 0;
    v_way_m float8;
begin
    if p_watch.destination_m is null then
        return null;
    end if;
    v_at_m := coalesce(st_transform(p_watch.last_position, st_srid(p_watch.destination_m)), p_watch.start_m);
    if p_watch.route_m is not null and not p_watch.is_riding then
        -- On a route that comes back to itself, her position does not show how much of it is left.
        if not p_is_new_route and p_watch.checkpoints_m is null and p_watch.last_leg is null then
            v_passed := coalesce(st_linelocatepoint(p_watch.route_m, v_at_m), 0);
        end if;
        v_way_m := coalesce(st_distance(v_at_m, p_watch.route_m), 0)
            + (1 - v_passed) * st_length(p_watch.route_m)
            + st_distance(st_endpoint(p_watch.route_m), p_watch.destination_m);
    elsif coalesce(st_distance(p_watch.start_m, p_watch.destination_m) > c_round_trip_m, true) then
        v_way_m := st_distance(v_at_m, p_watch.destination_m) * c_detour_factor + c_detour_m;
    end if;
    return greatest(p_watch.starts_at, p_now) + least(c_longest, coalesce(
        make_interval(secs => core.allowed_seconds(v_way_m / coalesce(p_watch.stated_pace_mps, core.walking_speed()))),
        c_unknown_way
    ));
end
$$;

comment on function core.estimated_deadline(core.watches, boolean, timestamptz) is
'Returns the time by which a walker should have arrived, from the rest of her route or, more generously, from her '
'distance to the destination. She gets an hour if the way is unknown: before her first position, or on a round trip '
'without a route. Returns null if the watch has no destination.';
grant execute on function core.estimated_deadline(core.watches, boolean, timestamptz) to saferoute_api, saferoute_tasks;
