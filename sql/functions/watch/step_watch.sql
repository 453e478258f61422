create or replace function core.step_watch(p_watch core.watches, p_now timestamptz, out watch core.watches, out warning text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_next record := core.next_concern(p_watch);
    v_concern text := case when v_next.due_at <= p_now then v_next.cause end;
    v_is_over boolean;
begin
    watch := p_watch;
    -- There is nothing left to watch for once 24 hours have passed since the watch's start, the expected arrival, the
    -- last check-in and the last position.
    v_is_over := p_now > greatest(watch.starts_at, watch.expected_at, watch.checked_in_at, watch.heard_at) + interval '24 hours';
    if watch.state = 'planned' and watch.starts_at <= p_now then
        watch := core.move_watch(watch, 'active', 'started', p_now);
    elsif watch.state = 'alarm' and core.is_alert_over(watch.alert_id) then
        -- The alert is over, so clear the concerns that caused it, as a check-in would. Otherwise they would start
        -- another escalation.
        update core.watches as w set
            checked_in_at = p_now, is_straying_known = w.is_straying_known or w.strayed_at is not null, strayed_at = null, crossed_at = null
        where w.journey_id = watch.journey_id
        returning w.* into watch;
        update core.geofences as g set crossed_at = null where g.journey_id = watch.journey_id and g.crossed_at is not null;
        watch := core.move_watch(watch, 'active', 'alert_ended', p_now);
    elsif watch.state in ('active', 'alarm') and v_is_over
        and (watch.state = 'alarm' or v_concern is null or (v_concern = 'at_destination' and core.has_open_alert(watch)))
    then
        watch := core.move_watch(watch, 'ended', 'given_up', p_now);
    elsif watch.state <> 'alarm' and v_concern = 'at_destination' and core.has_open_alert(watch) then
        -- Do not ask "Are you home?" while an alert is open, because the contacts have already been alerted. The
        -- arrival is recorded when that alert is over.
        if watch.state in ('late', 'overdue') then
            watch := core.move_watch(watch, 'active', 'cleared', p_now);
        end if;
    elsif watch.state = 'active' and v_concern is not null then
        watch := core.move_watch(watch, 'late', v_concern, p_now);
        warning := 'late';
    elsif watch.state in ('late', 'overdue') and v_concern is null then
        watch := core.move_watch(watch, 'active', 'cleared', p_now);
    elsif watch.state in ('late', 'overdue') and (v_concern = 'at_destination') <> (watch.reason = 'at_destination') then
        -- Since the last warning, the walker has reached the destination or has left it again. That calls for a
        -- different warning, so start the grace period (the time that the walker has to respond) again.
        watch := core.move_watch(core.move_watch(watch, 'active', 'cleared', p_now), 'late', v_concern, p_now);
        warning := 'late';
    elsif watch.state = 'late' and p_now >= watch.state_since + watch.grace and v_concern = 'at_destination' then
        watch := core.arrive(watch, 'last_seen_at_destination', p_now);
    elsif watch.state = 'late' and p_now >= watch.state_since + watch.grace then
        watch := core.move_watch(watch, 'overdue', v_concern, p_now);
        warning := 'overdue';
    elsif watch.state = 'overdue' and p_now >= watch.state_since + watch.grace and not watch.is_alarm_due then
        update core.watches as w set is_alarm_due = true, reason = v_concern
        where w.journey_id = watch.journey_id
        returning w.* into watch;
    elsif watch.state = 'active' and core.check_in_warning_at(watch) <= p_now
        and core.check_in_warning_at(watch) is distinct from watch.warned_for
    then
        update core.watches as w set warned_for = core.check_in_warning_at(w)
        where w.journey_id = watch.journey_id
        returning w.* into watch;
        watch := core.note_journey_event(watch, 'check_in_due', null, 'check_in', null, p_now);
        warning := 'check_in_due';
    end if;
end
$$;

comment on function core.step_watch(core.watches, timestamptz) is
'Advances a watch, which the caller has locked, by at most one transition of the diagram in docs/reference/watch.md. Taking one step at a time gives the walker the full grace period after each warning, even if core.sweep_journeys runs late. Returns the updated watch and the warning to send: check_in_due, late, overdue or null.';
revoke all on function core.step_watch(core.watches, timestamptz) from public;
grant execute on function core.step_watch(core.watches, timestamptz) to saferoute_tasks;
