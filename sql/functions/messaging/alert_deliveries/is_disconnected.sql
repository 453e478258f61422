create or replace function core.is_disconnected(p_delivery core.alert_deliveries) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_delivery.endpoint_id is not null then
        return not exists (
            select from core.notification_endpoints as e
            where e.user_id = p_delivery.recipient_id and e.url = p_delivery.address
        );
    end if;
    return p_delivery.channel not in ('sms', 'voice', 'email') and core.messenger_address(p_delivery) is null;
end
$$;

comment on function core.is_disconnected(core.alert_deliveries) is
'Returns whether the browser, app, webhook or chat of a delivery has been removed since it was queued.';
grant execute on function core.is_disconnected(core.alert_deliveries) to saferoute_tasks;
