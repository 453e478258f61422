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
    v_restarts boolean := p_alert.state <> 'countdown' and (
        p_alert.state = 'acknowledged' or p_alert.cause <> 'sos'
        or not exists (select from core.alert_steps(p_alert) as s where s.tier > p_alert.tier)
    );
    v_entries core.inbox_entries [] := '{}';
    v_contacts bigint;
begin
    update core.alerts as a set
        journey_id = coalesce(p_call.journey_id, a.journey_id),
        geom = case when v_has_moved then p_call.geom else a.geom end,
        position_at = case when v_has_moved then p_call.position_at else a.position_at end,
        accuracy_m = case when v_has_moved then p_call.accuracy_m else a.accuracy_m end,
        message = case when v_is_newest then coalesce(p_call.message, a.message) else coalesce(a.message, p_call.message) end,
        is_silent = case when v_is_newest then p_call.is_silent else a.is_silent end,
        last_called_at = greatest(a.last_called_at, core.called_at(a), core.called_at(p_call))
    where a.alert_id = p_alert.alert_id
    returning a.* into p_alert;
    if v_restarts then
        p_alert := core.restart_tiers(p_alert);
    elsif p_alert.tier > p_alert.tier_offset then
        -- Send an update only after the first tier has been notified. Until then, the first tier's own messages will
        -- include the new information.
        p_alert := core.add_updates(p_alert);
    end if;
    select count(*) into v_contacts from core.contacts as c where c.user_id = p_alert.user_id and c.state = 'accepted';
    if v_restarts then
        v_entries := array[core.inbox_entry(p_alert, p_alert.user_id, 'raised', jsonb_build_object(
            'silent', p_alert.is_silent, 'told', v_contacts, 'told_from', p_alert.due_at
        ))];
    end if;
    perform core.append_alert_event(p_alert.alert_id, 'joined', null, jsonb_build_object(
        'journey_id', p_call.journey_id, 'lon', st_x(p_call.geom), 'lat', st_y(p_call.geom),
        'accuracy_m', p_call.accuracy_m, 'message', p_call.message, 'silent', p_call.is_silent,
        'position_from', case when v_has_moved then p_position_from else core.alert_summary(p_alert) ->> 'position_from' end,
        'told_from', p_alert.due_at, 'contacts', v_contacts, 'left_out', p_left_out, 'pressed_at', p_call.pressed_at,
        'position_at', p_call.position_at, 'restarts', v_restarts
    ));
    if p_alert.next_tier_at <= clock_timestamp() then
        v_entries := v_entries || core.tell_due_tiers(p_alert);
    end if;
    perform core.add_inbox_entries(v_entries);
    return p_alert;
end
$$;
comment on function core.join_alert(core.alerts, core.alerts, text, text[]) is
'Merges a further SOS call into an open alert, which the caller must have locked. The alert takes the call''s position and message if they are newer. The escalation restarts if the alert was acknowledged, has reached its last tier, or was raised automatically by the walk''s watch. Otherwise the contacts already alerted get an update, at most one a minute. A running countdown is not changed. Returns the changed alert.';
revoke all on function core.join_alert(core.alerts, core.alerts, text, text[]) from public;
grant execute on function core.join_alert(core.alerts, core.alerts, text, text[]) to saferoute_api, saferoute_tasks;
