create or replace function core.apply_watch_event(
    p_watch core.watches,
    p_event text,
    p_now timestamptz,
    p_reason text default null,
    out watch core.watches,
    out warning text
)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_step core.watch_transitions;
    v_from text;
begin
    perform core.lock_walker(p_watch.user_id);
    select w.* into strict watch from core.watches as w where w.journey_id = p_watch.journey_id for no key update;
    select t.* into v_step from core.watch_transitions as t where t.state = core.watch_stage(watch) and t.event = p_event;
    if not found then
        return;
    end if;
    v_from := watch.state;
    if v_step.state = 'alarm' and v_step.next_state = 'active' then
        -- Otherwise the concerns that caused the alarm would start the next one. Only she restarts the timers.
        watch := core.clear_concerns(watch, case p_event when 'alert_ended' then p_now end);
    end if;
    if v_step.next_state = v_step.state then
        update core.watches as w set warned_for = core.check_in_warning_at(w) where w.journey_id = watch.journey_id returning w.* into watch;
        watch := core.note_journey_event(watch, p_event, null, 'check_in', null, p_now);
    elsif v_step.next_state = 'alarm_due' then
        update core.watches as w set
            state = 'overdue', state_since = case w.state when 'overdue' then w.state_since else p_now end,
            is_alarm_due = true, was_late = true, reason = p_reason
        where w.journey_id = watch.journey_id returning w.* into watch;
    else
        update core.watches as w set
            state = case v_step.next_state when 'at_door' then 'late' else v_step.next_state end,
            reason = coalesce(v_step.reason, p_reason, p_event),
            state_since = p_now,
            is_alarm_due = false,
            was_late = w.was_late or v_step.next_state = 'late',
            excused_until = case p_event
                when 'alert_closed_early' then least((core.alert_of_watch(w)).ended_at, p_now) else w.excused_until
            end,
            alert_id = case when v_step.next_state = 'alarm' then core.alarm_id(w) else w.alert_id end,
            next_look_at = case when v_step.next_state <> 'ended' then p_now end,
            ended_at = case when v_step.next_state = 'ended' then p_now end
        where w.journey_id = watch.journey_id
        returning w.* into watch;
        watch := core.note_journey_event(
            watch, 'state', v_from, watch.reason, case when watch.state = 'alarm' then jsonb_build_object('alert_id', watch.alert_id) end, p_now
        );
    end if;
    warning := v_step.warning;
    if warning is not null then
        perform core.warn_walker(watch, warning, p_now);
    elsif v_step.notice is not null then
        perform core.notify_contacts_of_walk_end(watch, v_step.notice, p_now);
    elsif p_event = 'alert_closed' and not exists (select from core.twin_watches(watch)) then
        perform core.notify_walker_urgently(watch.user_id, 'watch_ended', jsonb_build_object(
            'link', core.timer_link(),
            'event', jsonb_build_object('type', 'watch', 'event', 'ended', 'link', core.timer_link())
        ), 'first');
    end if;
end
$$;

comment on function core.apply_watch_event(core.watches, text, timestamptz, text) is
'Applies an event to a watch, as core.watch_transitions says. This is the only function that changes a watch''s state. It takes the lock, writes the state, records a journey event and queues the messages owed. Returns the watch, and the warning that the caller must add to the walker''s inbox, if any.';
grant execute on function core.apply_watch_event(core.watches, text, timestamptz, text) to saferoute_api, saferoute_tasks;
