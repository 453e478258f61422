create or replace function core.acknowledge_message(p_delivery core.alert_deliveries) returns text
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return case
        -- A repeated callback, or a message from before the duress code, says nothing about the alert as it is now.
        when (
            select a.ended_at is null and (d.state = 'acknowledged' or d.kind not in (core.alert_kind(a), 'updated', 'reminder'))
            from core.lock_alert(p_delivery.alert_id) as a, core.alert_deliveries as d
            where d.delivery_id = p_delivery.delivery_id
        ) then 'acknowledged'
        when core.acknowledge(p_delivery.alert_id, p_delivery.contact_id, p_delivery.channel) then 'acknowledged'
        else 'ended'
    end;
end
$$;

comment on function core.acknowledge_message(core.alert_deliveries) is
'Acknowledges an alert by the key or button of one of its messages. Returns acknowledged, or ended if the alert is over.';
revoke all on function core.acknowledge_message(core.alert_deliveries) from public;
grant execute on function core.acknowledge_message(core.alert_deliveries) to saferoute_tasks;
