create or replace function core.sound_alarm(p_now timestamptz) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_now timestamptz := coalesce(p_now, clock_timestamp());
    v_watch core.watches;
begin
    -- Pick at random among the watches whose alarm is due, so that a watch whose alert keeps failing cannot block the
    -- others.
    select w.* into v_watch
    from core.watches as w
    where w.is_alarm_due
    order by random()
    limit 1
    for update skip locked;
    if not found then
        return null;
    end if;
    update core.watches as w set alert_id = core.alarm_id(w)
    where w.journey_id = v_watch.journey_id
    returning w.* into v_watch;
    v_watch := core.move_watch(v_watch, 'alarm', v_watch.reason, v_now, jsonb_build_object('alert_id', v_watch.alert_id));
    -- No position is passed, so the alert uses the walk's last position with its time and accuracy.
    perform core.raise_alert(
        v_watch.alert_id, v_watch.user_id, v_watch.journey_id, v_watch.reason, null, null, null, false, false
    );
    return json_build_object('journey_id', v_watch.journey_id, 'alert_id', v_watch.alert_id);
end
$$;

comment on function core.sound_alarm(timestamptz) is
'Raises the alert for one walk whose alarm is due, and returns the ids of the walk and the alert, or null if no alarm is due. Call it only once per transaction. Each alert locks its recipients'' inboxes in a fixed order to avoid deadlocks, and a second alert in the same transaction would break that order.';
revoke all on function core.sound_alarm(timestamptz) from public;
grant execute on function core.sound_alarm(timestamptz) to saferoute_tasks;
