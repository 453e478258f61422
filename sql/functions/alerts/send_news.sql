create or replace function core.send_news(p_alert core.alerts) returns core.inbox_entries[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_count constant smallint := (
        select coalesce(max(d.tier) + 1, 0) from core.alert_deliveries as d where d.alert_id = p_alert.alert_id and d.kind = 'updated'
    );
    v_kinds text [];
begin
    -- A first tier that is still to come has the news, and goes to new contacts too.
    if p_alert.tier = p_alert.tier_offset and core.alert_stage(p_alert) <> 'acknowledged' then
        return '{}';
    end if;
    -- Texts are rendered when they are sent, so a message that is still waiting will have the news.
    update core.alert_deliveries as d set news = p_alert.news
    where d.alert_id = p_alert.alert_id and d.state = 'queued' and d.attempts = 0 and d.kind in ('alert', 'updated')
        and d.next_attempt_at <= clock_timestamp();
    with added as (
        insert into core.alert_deliveries as n (
            delivery_id, alert_id, user_id, contact_id, recipient_id, kind, channel, address, address_digest, language,
            tier, due_at, next_attempt_at, endpoint_id, from_name
        )
        select distinct on (w.contact_id, w.channel, w.address)
            core.uuid_v7(), p_alert.alert_id, p_alert.user_id, w.contact_id, w.contact_user_id,
            case when t.is_first then core.alert_kind(p_alert) else 'updated' end, w.channel, w.address,
            w.address_digest, w.language,
            case when t.is_first then p_alert.tier else v_count end, clock_timestamp(), clock_timestamp(), w.endpoint_id, w.from_name
        from core.tier_recipients(p_alert) as w
        cross join lateral (
            select max(d.news) as news, count(*) = 0 or p_alert.is_duress as is_first
            from core.alert_deliveries as d
            where d.alert_id = p_alert.alert_id and d.contact_id = w.contact_id and d.channel = w.channel and d.state <> 'cancelled'
                and d.address is not distinct from w.address and (d.kind = 'updated' or d.kind = core.alert_kind(p_alert) and d.tier <= p_alert.tier)
        ) as t
        where coalesce(t.news < p_alert.news, w.tier <= greatest(p_alert.tier, p_alert.tier_offset + 1) and not core.has_acknowledged(p_alert, w.contact_id))
            and w.takes_news
        on conflict (alert_id, kind, tier, contact_id, channel, address_digest) do update set
            state = 'queued', due_at = excluded.due_at, next_attempt_at = excluded.next_attempt_at
        where n.state = 'cancelled'
        returning n.kind
    )

    select array_agg(a.kind) into v_kinds from added as a;
    return case when core.alert_kind(p_alert) = any(v_kinds) then core.queue_deliveries(p_alert, core.alert_kind(p_alert), p_alert.tier) end
        || core.queue_deliveries(p_alert, 'updated', v_count);
end
$$;

comment on function core.send_news(core.alerts) is
'Sends an open alert''s newest bad news to every contact whom its tiers have named so far, and who lacks that news. A contact who has accepted late gets the alert itself. It makes no calls. Returns the entries to pass to core.add_inbox_entries.';
grant execute on function core.send_news(core.alerts) to saferoute_api, saferoute_tasks;
