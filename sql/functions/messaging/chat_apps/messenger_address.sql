create or replace function core.messenger_address(p_delivery core.alert_deliveries) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select m.address from core.contact_messengers as m
        where m.contact_id = p_delivery.contact_id and m.contact_address = p_delivery.address and m.channel = p_delivery.channel
    );
end
$$;

comment on function core.messenger_address(core.alert_deliveries) is
'Returns the topic or chat to which a delivery goes. Returns null if its channel is no messenger, or the contact has disconnected it.';
grant execute on function core.messenger_address(core.alert_deliveries) to saferoute_tasks;
