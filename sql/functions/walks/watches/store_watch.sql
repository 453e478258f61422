create or replace function core.store_watch(p_watch core.watches) returns core.watches
language plpgsql volatile parallel unsafe security invoker
as $$
begin
    update core.watches as w set
        state = p_watch.state,
        reason = p_watch.reason,
        state_since = p_watch.state_since,
        starts_at = p_watch.starts_at,
        expected_at = p_watch.expected_at,
        is_deadline_estimated = p_watch.is_deadline_estimated,
        is_deviation_named = p_watch.is_deviation_named,
        is_still_after_named = p_watch.is_still_after_named,
        check_in_every = p_watch.check_in_every,
        silence_after = p_watch.silence_after,
        grace = p_watch.grace,
        battery_floor = p_watch.battery_floor,
        deviation_m = p_watch.deviation_m,
        destination_m = p_watch.destination_m,
        checked_in_at = p_watch.checked_in_at,
        heard_at = p_watch.heard_at,
        last_position = p_watch.last_position,
        pace_mps = p_watch.pace_mps,
        stated_pace_mps = p_watch.stated_pace_mps,
        eta = p_watch.eta,
        told_eta = p_watch.told_eta,
        arriving_since = p_watch.arriving_since,
        off_route_since = p_watch.off_route_since,
        off_route_points = p_watch.off_route_points,
        strayed_at = p_watch.strayed_at,
        is_straying_known = p_watch.is_straying_known,
        crossed_at = p_watch.crossed_at,
        battery_pct = p_watch.battery_pct,
        is_battery_low = p_watch.is_battery_low,
        warned_for = p_watch.warned_for,
        is_alarm_due = p_watch.is_alarm_due,
        alert_id = p_watch.alert_id,
        last_seq = p_watch.last_seq,
        next_look_at = p_watch.next_look_at,
        ended_at = p_watch.ended_at,
        located_at = p_watch.located_at,
        start_m = p_watch.start_m,
        checkpoints_m = p_watch.checkpoints_m,
        tell_arrival = p_watch.tell_arrival,
        still_after = p_watch.still_after,
        still_since = p_watch.still_since,
        still_at = p_watch.still_at,
        halfway_since = p_watch.halfway_since,
        halfway_at = p_watch.halfway_at,
        shortest_stop = p_watch.shortest_stop,
        failed_at = p_watch.failed_at,
        was_late = p_watch.was_late,
        excused_until = p_watch.excused_until,
        answer_by = p_watch.answer_by,
        heard_elsewhere_at = p_watch.heard_elsewhere_at,
        last_leg = p_watch.last_leg,
        stop_m = p_watch.stop_m,
        stop_since = p_watch.stop_since,
        nearest_m = p_watch.nearest_m,
        door_m = p_watch.door_m,
        is_riding = p_watch.is_riding,
        note = p_watch.note,
        kept_notes = p_watch.kept_notes,
        told = p_watch.told,
        skipped_look_at = p_watch.skipped_look_at,
        -- A large geometry is stored out of line (TOAST), and assigning an equal copy would write it again.
        route = case when w.route = p_watch.route then w.route else p_watch.route end,
        route_m = case when w.route_m = p_watch.route_m then w.route_m else p_watch.route_m end,
        building_m = case when w.building_m = p_watch.building_m then w.building_m else p_watch.building_m end
    where w.journey_id = p_watch.journey_id and w.ended_at is null;
    return p_watch;
end
$$;

comment on function core.store_watch(core.watches) is
'Stores a watch that the caller has locked, read and changed in memory, and returns it. Each update leaves a dead row '
'and new index entries, so a call stores its watch once. A watch that has already ended stays as it is.';
grant execute on function core.store_watch(core.watches) to saferoute_api, saferoute_tasks;
