create or replace function core.send_alert_update(p_alert core.alerts, p_kind text) returns core.inbox_entries[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- The tier of such a message is a counter. Without it, a second message of one kind would count as a duplicate.
    v_count constant smallint := (
        select coalesce(max(d.tier) + 1, 0) from core.alert_deliveries as d where d.alert_id = p_alert.alert_id and d.kind = p_kind
    );
begin
    insert into core.alert_deliveries (
        delivery_id, alert_id, user_id, contact_id, recipient_id, kind, channel, address, address_digest, language, tier,
        due_at, next_attempt_at, endpoint_id, from_name
    )
    select distinct on (d.contact_id, d.channel, d.address)
        core.uuid_v7(), p_alert.alert_id, p_alert.user_id, d.contact_id, d.recipient_id, p_kind, d.channel,
        d.address, d.address_digest, d.language, v_count, clock_timestamp(), clock_timestamp(), d.endpoint_id, d.from_name
    from core.alert_deliveries as d
    where d.alert_id = p_alert.alert_id and d.kind in ('alert', 'duress', 'updated')
        and d.channel in (select k.channel from core.channels as k where k.takes_news)
        -- Include every delivery that was attempted, even one that a worker is still sending, because it may arrive. A
        -- lapse, or a close by another contact, is also reported to contacts whom no message has reached.
        and (d.attempts > 0 or p_kind = 'lapsed' or p_alert.ended_by_role = 'contact' and d.tier <= p_alert.tier and d.due_at <= p_alert.ended_at)
        -- Skip accounts that have been deleted in the meantime.
        and coalesce(d.address, d.recipient_id::text) is not null
        and case p_kind
            when 'acknowledged' then d.contact_id is distinct from p_alert.acknowledged_by
            when 'reminder' then core.has_acknowledged(p_alert, d.contact_id) and d.contact_id <> all(p_alert.closed_by)
            -- The contact who ended the alert needs no message. Only their open apps are updated. But they must learn
            -- that another alert is still open (see core.delivery_message).
            else d.channel = 'live' or d.contact_id is distinct from p_alert.ended_by
                or (ops.other_open_alarm(p_alert.alert_id, d.contact_id, d.address)).kind is not null
        end
        and core.has_consent(d.alert_id, d.contact_id, d.recipient_id, d.address, true);
    return core.queue_deliveries(p_alert, p_kind, v_count) || core.notify_walker(p_alert, p_kind);
end
$$;

comment on function core.send_alert_update(core.alerts, text) is
'Sends a message of the kind acknowledged, reminder, cancelled, resolved or lapsed to the contacts who were alerted. It uses the channels on which they were alerted, except voice calls. Returns the entries to pass to core.add_inbox_entries.';
grant execute on function core.send_alert_update(core.alerts, text) to saferoute_api, saferoute_tasks;
