create or replace function core.set_ride(p_user_id uuid, p_journey_id uuid, p_expected_at timestamptz, p_now timestamptz) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches := core.own_watch(p_user_id, p_journey_id);
    v_point core.journey_points;
begin
    if p_expected_at is null then
        perform core.fail('SR018', 'expected_at is missing. A ride needs the time at which you expect to arrive.');
    end if;
    if v_watch.is_riding then
        return core.extend_watch(p_user_id, p_journey_id, p_expected_at, p_now);
    end if;
    -- If the call arrives after its deadline, its check-in must not excuse that deadline.
    v_watch := core.clear_concerns(v_watch, least(p_now, p_expected_at - interval '1 second'));
    v_point := core.last_position(p_user_id, p_journey_id);
    v_watch.is_riding := true;
    v_watch.nearest_m := core.metres_apart(v_point.geom, st_transform(v_watch.destination_m, 4326)) + core.greatest_error(greatest(v_point.accuracy_m, 0));
    v_watch.off_route_since := null;
    v_watch.off_route_points := 0;
    v_watch.is_straying_known := false;
    -- A vehicle does not follow the rest of the route, so that must not hold back the arrival.
    v_watch.checkpoints_m := null;
    v_watch.last_leg := null;
    v_watch.eta := null;
    v_watch := core.note_journey_event(v_watch, 'eta', null, 'ride', null, p_now);
    v_watch := core.with_expected_at(v_watch, p_expected_at, p_now);
    return core.watch_summary(core.store_watch(core.settle_watch(v_watch, 'ride', p_now)));
end
$$;

comment on function core.set_ride(uuid, uuid, timestamptz, timestamptz) is
'Turns a watched walk into a ride that is due at p_expected_at, which also checks the walker in. During a ride it only changes the time, so that a retry cannot excuse a wrong direction.';
grant execute on function core.set_ride(uuid, uuid, timestamptz, timestamptz) to saferoute_api;
