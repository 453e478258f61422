create or replace function core.step_watch(
    p_watch core.watches, p_now timestamptz, out watch core.watches, out warning text
)
language plpgsql volatile parallel unsafe security invoker
as $$
declare
    v_stage constant text := core.watch_stage(p_watch);
    v_next record := core.next_concern(p_watch);
    v_concern text := case when v_next.due_at <= p_now then v_next.cause end;
    v_known_at constant timestamptz := greatest(p_watch.starts_at, p_watch.checked_in_at, p_watch.heard_at);
    v_is_warning_due constant boolean := v_concern is not null
        and (v_stage = 'active' or v_stage in ('late', 'overdue') and p_now >= p_watch.state_since + p_watch.grace);
    v_event text;
    v_applied record;
begin
    watch := p_watch;
    if v_is_warning_due and (watch.last_leg is not null or watch.checkpoints_m is not null) then
        watch := core.with_late_points(watch, p_now);
        v_concern := (core.next_concern(watch)).cause;
    end if;
    if v_concern = 'silence' then
        -- Her phone may be sending to a walk that she has started since.
        watch.heard_elsewhere_at := (select max(l.recorded_at) from core.twin_watches(watch) as t inner join core.live_positions as l using (journey_id));
        v_next := core.next_concern(watch);
        v_concern := case when v_next.due_at <= p_now then v_next.cause end;
    end if;
    -- Do not ask "Are you home?" while an alert is open. The arrival is recorded when that alert is over.
    -- Without the test for null, AND would look up the alerts of every walker who has no concern.
    if v_concern is not null and v_concern = 'at_destination' and core.shows_open_alert(watch.user_id, watch.journey_id) then
        v_concern := null;
    elsif v_concern is not null and v_concern <> 'at_destination' and core.is_seen_at_door(watch) then
        v_concern := null;
    end if;
    if v_stage = 'planned' then
        v_event := case when watch.starts_at <= p_now then 'started' end;
    elsif v_stage = 'alarm' then
        -- An alert that was erased also counts as over.
        select case
            when a.ended_by_role <> 'walker' then core.closed_alarm_event(watch, a.ended_at)
            when a.alert_id is null or a.ended_at is not null then 'alert_ended'
        end
        into v_event
        from core.alert_of_watch(watch) as a;
    elsif v_concern is null then
        v_event := case
            when v_stage <> 'active' then 'cleared'
            when core.check_in_warning_at(watch) <= p_now and core.check_in_warning_at(watch) is distinct from watch.warned_for
                and not core.is_not_warned(watch.user_id) then 'check_in_due'
        end;
    elsif core.is_not_warned(watch.user_id) then
        v_event := case when v_concern <> 'at_destination' and p_now >= v_next.due_at + 2 * watch.grace then 'silent_grace_over' end;
    elsif v_concern = 'at_destination' then
        v_event := case when v_stage <> 'at_door' then 'quiet_at_destination'
            when p_now >= greatest(watch.state_since + watch.grace, watch.answer_by) then 'grace_over' end;
    else
        v_event := case when v_stage in ('active', 'at_door') then 'concern'
            when p_now >= greatest(watch.state_since + watch.grace, watch.answer_by) then 'grace_over' end;
    end if;
    if v_event is null and p_now > greatest(v_known_at, watch.expected_at) + interval '24 hours' then
        -- A leap of the clock must not end a watch before its alarm.
        v_event := case
            when p_now - ops.clock_leap() > greatest(v_known_at, watch.expected_at) + interval '24 hours' then 'given_up'
        end;
    end if;
    if v_event is not null then
        v_applied := core.with_watch_event(watch, v_event, p_now, case when v_event in ('concern', 'grace_over', 'silent_grace_over') then v_concern end);
        watch := v_applied.watch;
        warning := v_applied.warning;
        if watch.state = 'ended' then
            watch := core.store_watch(watch);
        end if;
        if watch.reason = 'last_seen_at_destination' then
            perform core.apply_watch_event(t, 'seen_on_other_walk', p_now) from core.twin_watches(watch) as t
            where t.arriving_since is not null or coalesce(t.located_at <= watch.located_at, true);
        end if;
    elsif v_stage = 'overdue' then
        perform core.ring_walker_again(watch, p_now);
    end if;
end
$$;

comment on function core.step_watch(core.watches, timestamptz) is
'Finds the event that time has brought for a watch, if any, and applies it. The caller must have locked the walker. Taking one step at a time gives the walker the full grace period after each warning, even if core.sweep_journeys runs late. Returns the result of core.with_watch_event. The caller must store the watch, unless it has ended.';
grant execute on function core.step_watch(core.watches, timestamptz) to saferoute_tasks;
