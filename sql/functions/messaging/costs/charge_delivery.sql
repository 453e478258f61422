create or replace function core.charge_delivery(p_delivery core.alert_deliveries, p_parts integer) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_channel constant core.channels := (select k from core.channels as k where k.channel = p_delivery.channel);
    v_country text;
    v_parts integer := 1;
begin
    if v_channel.is_billed is not true or p_delivery.claim_id is null then
        return;
    end if;
    if v_channel.address_kind = 'phone' then
        v_country := core.message_country(p_delivery.address);
    end if;
    if p_delivery.channel = 'sms' then
        v_parts := coalesce(p_parts, core.message_parts(
            'sms', 'alert_sos', p_delivery.language, jsonb_build_object('from_name', p_delivery.from_name, 'link', repeat('x', 75))
        ));
    end if;
    insert into core.alert_charges (charge_id, channel, country, parts, cost, provider)
    values (p_delivery.claim_id, p_delivery.channel, v_country, v_parts, v_parts * core.message_price(p_delivery.channel, v_country), p_delivery.provider)
    on conflict (charge_id) do update set parts = excluded.parts, cost = excluded.cost, provider = excluded.provider where p_parts is not null;
end
$$;
comment on function core.charge_delivery(core.alert_deliveries, integer) is
'Records the cost and the provider of a message about an alert, once for each claim of the delivery by a worker. p_parts is the number of SMS parts that the worker counted. It is null if the provider''s status callback arrives before the worker''s report, and the number is then estimated.';
grant execute on function core.charge_delivery(core.alert_deliveries, integer) to saferoute_tasks;
