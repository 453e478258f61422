create or replace function core.join_alert(
    p_alert core.alerts, p_call core.alerts, p_position_from text, p_left_out text[]
) returns core.alerts
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Compare the times at which the button was pressed, because SOS calls that were queued offline may arrive in any
    -- order.
    v_is_newest boolean := core.called_at(p_call) >= coalesce(p_alert.last_called_at, core.called_at(p_alert));
    v_has_moved boolean := coalesce(p_call.position_at >= coalesce(p_alert.position_at, '-infinity'), false);
    v_is_running boolean := p_alert.cause = 'sos'
        and exists (select from core.owed_messages as o where o.alert_id = p_alert.alert_id and o.kind = 'tier');
begin
    p_call.due_at := case when v_is_running then p_alert.due_at else p_call.raised_at end;
    if not v_has_moved then
        p_position_from := core.alert_summary(p_alert.alert_id) ->> 'position_from';
    end if;
    update core.alerts as a set
        cause = 'sos',
        journey_id = coalesce(a.journey_id, p_call.journey_id),
        kept_facts = case
            when a.journey_id is null then a.kept_facts || (core.alert_facts(a.user_id, p_call.journey_id) - 'phone') else a.kept_facts
        end,
        geom = case when v_has_moved then p_call.geom else a.geom end,
        position_at = case when v_has_moved then p_call.position_at else a.position_at end,
        accuracy_m = case when v_has_moved then p_call.accuracy_m else a.accuracy_m end,
        message = case when v_is_newest then coalesce(p_call.message, a.message) else coalesce(a.message, p_call.message) end,
        is_silent = case when v_is_newest then p_call.is_silent else a.is_silent end,
        last_called_at = greatest(a.last_called_at, core.called_at(a), core.called_at(p_call))
    where a.alert_id = p_alert.alert_id;
    return core.apply_alert_event(
        p_alert, case when v_is_running then 'called_again' else 'called' end, 'walker',
        core.call_content(p_call, p_left_out) || jsonb_build_object('position_from', p_position_from, 'restarts', not v_is_running)
    );
end
$$;

comment on function core.join_alert(core.alerts, core.alerts, text, text[]) is
'Merges a further SOS call into an open alert, and returns the alert. The alert takes the call''s position and message if they are newer, and keeps its walk. The escalation restarts, unless the tiers of an SOS are still running.';
grant execute on function core.join_alert(core.alerts, core.alerts, text, text[]) to saferoute_api, saferoute_tasks;
