create or replace function core.add_deliveries(p_alert core.alerts, p_tiers int4range default '(,)') returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
-- This is PL/pgSQL so that the query plan is cached, which makes the function take 1.2 ms. Written in SQL it takes 4
-- ms, and the whole SOS call 11 ms.
begin
    insert into core.alert_deliveries (
        delivery_id, alert_id, user_id, contact_id, recipient_id, kind, channel, address, address_digest, language, tier,
        due_at, next_attempt_at, endpoint_id, from_name
    )
    select
        core.uuid_v7(), p_alert.alert_id, p_alert.user_id, w.contact_id, w.contact_user_id, core.alert_kind(p_alert), w.channel,
        w.address, w.address_digest, w.language,
        w.tier, p_alert.due_at + w.after, p_alert.due_at + w.after, w.endpoint_id, w.from_name
    from (
        select distinct on (w.contact_id, w.channel, w.address) w.*
        from core.tier_recipients(p_alert) as w
        where w.tier::integer <@ p_tiers
        order by w.contact_id, w.channel, w.address, w.tier
    ) as w
    order by w.tier, w.priority
    on conflict do nothing;
end
$$;

comment on function core.add_deliveries(core.alerts, int4range) is
'Inserts the deliveries (one message to one contact on one channel) for these tiers of an alert. Each contact and channel gets only one, in the first of the tiers that includes them.';
grant execute on function core.add_deliveries(core.alerts, int4range) to saferoute_api, saferoute_tasks;
