create or replace function core.notify_walker(p_alert core.alerts, p_event text) returns core.inbox_entries[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_entry core.inbox_entries;
    v_name text;
begin
    if p_alert.user_id is null or p_alert.is_duress or p_alert.ended_by_role = 'walker' then
        return '{}';
    end if;
    v_entry := case p_event
        -- Her app has closed the alert, and opens it again for this event.
        when 'reopened' then core.inbox_entry(p_alert, p_alert.user_id, 'raised', jsonb_build_object(
            'silent', p_alert.is_silent, 'told', core.alert_summary(p_alert.alert_id) -> 'told', 'told_from', p_alert.due_at
        ))
        else core.inbox_entry(p_alert, p_alert.user_id, p_event, jsonb_build_object(
            'contact_id', case p_event when 'acknowledged' then p_alert.acknowledged_by else p_alert.ended_by end
        ))
    end;
    if p_event in ('lapsed', 'resolved', 'reopened') and not (p_alert.is_silent or p_alert.is_drill) then
        v_name := core.who_ended(p_alert, p_alert.user_id) ->> 'ended_by_name';
        perform core.notify_walker_urgently(
            p_alert.user_id, case when v_name is null then 'own_alarm_' || p_event else 'own_alarm_resolved_by_name' end,
            jsonb_build_object('event', v_entry.message, 'contact_name', v_name), 'first'
        );
    end if;
    return array[v_entry];
end
$$;

comment on function core.notify_walker(core.alerts, text) is
'Returns the inbox entry that tells a walker what somebody else, or time, has done to their alert. There is none for the walker''s own actions, or after the duress code. If the alert has lapsed or somebody else has closed or reopened it, and it was not silent, the walker also gets a message.';
grant execute on function core.notify_walker(core.alerts, text) to saferoute_api, saferoute_tasks;
