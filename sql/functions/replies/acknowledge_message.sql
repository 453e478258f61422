create or replace function core.acknowledge_message(p_delivery core.alert_deliveries) returns text
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert constant core.alerts := core.lock_alert(p_delivery.alert_id);
begin
    -- Old buttons stay in a chat. "It is over" or "it is a drill" would be taken for news about the open alarm.
    if (v_alert.ended_at is not null or v_alert.is_drill) and exists (
        select from core.alerts as a
        inner join core.alert_deliveries as d using (alert_id)
        where a.user_id = v_alert.user_id and a.ended_at is null and not a.is_drill
            and d.contact_id = p_delivery.contact_id and d.address = p_delivery.address and (a.is_duress or d.attempts > 0)
    ) then
        return 'outdated';
    end if;
    -- A repeated callback, or a message from before the duress code, says nothing about the alert as it is now.
    if v_alert.ended_at is null and exists (
        select from core.alert_deliveries as d
        where d.delivery_id = p_delivery.delivery_id
            and (d.state = 'acknowledged' or d.kind not in (core.alert_kind(v_alert), 'updated', 'reminder'))
    ) then
        return case when core.has_acknowledged(v_alert, p_delivery.contact_id) then 'acknowledged' else 'outdated' end;
    end if;
    return core.acknowledge(p_delivery.alert_id, p_delivery.contact_id, p_delivery.channel, p_delivery.news);
end
$$;

comment on function core.acknowledge_message(core.alert_deliveries) is
'Acknowledges an alert by the key or button of one of its messages. Returns acknowledged, ended if the alert is over, or outdated if the contact must answer another message about the same walker instead.';
grant execute on function core.acknowledge_message(core.alert_deliveries) to saferoute_tasks;
