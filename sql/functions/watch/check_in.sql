create or replace function core.check_in(p_user_id uuid, p_journey_id uuid, p_now timestamptz) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches := core.own_watch(p_user_id, p_journey_id);
begin
    update core.watches as w set
        starts_at = least(w.starts_at, p_now),
        checked_in_at = greatest(w.checked_in_at, p_now),
        -- A check-in means that the walker's current deviation from the route and past geofence crossings are intended.
        -- Clear them, so that only a new deviation or crossing leads to a warning.
        is_straying_known = w.is_straying_known or w.strayed_at is not null,
        strayed_at = null,
        crossed_at = null
    where w.journey_id = p_journey_id
    returning w.* into v_watch;
    update core.geofences as g set crossed_at = null
    where g.journey_id = p_journey_id and g.user_id = p_user_id and g.crossed_at is not null;
    v_watch := core.note_journey_event(v_watch, 'check_in', null, null, null, p_now);
    if v_watch.state = 'late' and v_watch.reason = 'at_destination' and v_watch.arriving_since is not null
        and not core.has_open_alert(v_watch)
    then
        return core.watch_summary(core.arrive(v_watch, 'arrived', p_now));
    elsif v_watch.state = 'planned' then
        v_watch := core.move_watch(v_watch, 'active', 'check_in', p_now);
    end if;
    return core.watch_summary(core.settle_watch(v_watch, 'check_in', p_now));
end
$$;

comment on function core.check_in(uuid, uuid, timestamptz) is
'Records that the walker is fine. This clears every concern (a reason to warn the walker, such as a missed check-in), restarts the timers, and starts the watch if it was only planned. If the walker is answering the question "Are you home?", the check-in counts as an arrival. It does not end an alert, which must be cancelled or resolved instead.';
revoke all on function core.check_in(uuid, uuid, timestamptz) from public;
grant execute on function core.check_in(uuid, uuid, timestamptz) to saferoute_api, saferoute_tasks;
