create or replace function core.step_watch(
    p_watch core.watches, p_now timestamptz, out watch core.watches, out warning text
)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_stage constant text := core.watch_stage(p_watch);
    v_next constant record := core.next_concern(p_watch);
    v_concern text := case when v_next.due_at <= p_now then v_next.cause end;
    v_known_at constant timestamptz := greatest(p_watch.starts_at, p_watch.checked_in_at, p_watch.heard_at);
    v_event text;
    v_applied record;
begin
    watch := p_watch;
    -- Do not ask "Are you home?" while an alert is open. The arrival is recorded when that alert is over.
    -- Without the test for null, AND would look up the alerts of every walker who has no concern.
    if v_concern is not null and v_concern = 'at_destination' and core.shows_open_alert(watch.user_id, watch.journey_id) then
        v_concern := null;
    end if;
    if v_stage = 'planned' then
        v_event := case when watch.starts_at <= p_now then 'started' end;
    elsif v_stage = 'alarm' then
        -- An alert that was erased also counts as over.
        select case when a.ended_by_role <> 'walker' then 'alert_closed' when a.alert_id is null or a.ended_at is not null then 'alert_ended' end
        into v_event
        from (select) as one
        left join core.shown_alerts as a on a.alert_id = watch.alert_id;
    elsif v_stage = 'paused' then
        v_event := case when watch.heard_at > watch.state_since then 'heard_again' end;
    elsif v_concern is null then
        v_event := case
            when v_stage <> 'active' then 'cleared'
            when core.check_in_warning_at(watch) <= p_now and core.check_in_warning_at(watch) is distinct from watch.warned_for then 'check_in_due'
        end;
    elsif v_concern = 'at_destination' then
        v_event := case when v_stage <> 'at_door' then 'quiet_at_destination' when p_now >= watch.state_since + watch.grace then 'grace_over' end;
    elsif core.has_closed_sos(watch) then
        v_event := 'alert_closed';
    else
        v_event := case when v_stage in ('active', 'at_door') then 'concern' when p_now >= watch.state_since + watch.grace then 'grace_over' end;
    end if;
    if v_event is null and p_now > greatest(v_known_at, watch.expected_at) + interval '24 hours' then
        v_event := 'given_up';
    end if;
    if v_event is not null then
        perform core.store_watches(array[watch]);
        v_applied := core.apply_watch_event(watch, v_event, p_now, case when v_event in ('concern', 'grace_over') then v_concern end);
        watch := v_applied.watch;
        warning := v_applied.warning;
    end if;
end
$$;

comment on function core.step_watch(core.watches, timestamptz) is
'Finds the event that time has brought for a watch, if any, and applies it. The caller must have locked the walker. Taking one step at a time gives the walker the full grace period after each warning, even if core.sweep_journeys runs late. Returns the result of core.apply_watch_event.';
grant execute on function core.step_watch(core.watches, timestamptz) to saferoute_tasks;
