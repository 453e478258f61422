create or replace function core.queue_deliveries(
    p_alert core.alerts, p_kind text, p_tier smallint
) returns core.inbox_entries[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_entries core.inbox_entries [];
    v_deliveries jsonb;
begin
    -- Sort the list for the ledger. In physical row order, it could reveal that the alert was cancelled under duress.
    select jsonb_agg(
        jsonb_build_object('delivery_id', d.delivery_id, 'contact_id', d.contact_id, 'channel', d.channel)
        order by d.contact_id, d.channel, d.delivery_id
    )
    into v_deliveries
    from core.alert_deliveries as d
    where d.alert_id = p_alert.alert_id and d.kind = p_kind and d.tier = p_tier and d.state = 'queued';
    if v_deliveries is null then
        return '{}';
    end if;
    if p_alert.news > 1 then
        update core.alert_deliveries as d set news = p_alert.news
        where d.alert_id = p_alert.alert_id and d.kind = p_kind and d.tier = p_tier and d.state = 'queued' and d.attempts = 0;
    end if;
    with sent as (
        update core.alert_deliveries as d set state = 'sent', sent_at = clock_timestamp(), attempts = 1
        where d.alert_id = p_alert.alert_id and d.kind = p_kind and d.tier = p_tier
            and d.channel = 'live' and d.state = 'queued' and d.recipient_id is not null
        returning d.recipient_id, d.contact_id, d.from_name
    )
    select coalesce(array_agg(core.inbox_entry(
        p_alert, s.recipient_id, case p_kind when 'alert' then 'raised' else p_kind end,
        jsonb_build_object('from_name', s.from_name) || core.who_ended(p_alert, s.contact_id)
    )), '{}') into v_entries
    from sent as s;
    perform core.enqueue_task('alarm', 'deliver', jsonb_build_array(d -> 'delivery_id'))
    from jsonb_array_elements(v_deliveries) as d
    where d ->> 'channel' <> 'live';
    perform core.append_alert_event(
        p_alert.alert_id, 'queued', null, jsonb_build_object('kind', p_kind, 'tier', p_tier, 'deliveries', v_deliveries)
    );
    return v_entries;
end
$$;

comment on function core.queue_deliveries(core.alerts, text, smallint) is
'Queues a task for each waiting delivery of one kind and tier, and records them in the ledger. Returns the messages for apps, as entries to pass to core.add_inbox_entries.';
grant execute on function core.queue_deliveries(core.alerts, text, smallint) to saferoute_api, saferoute_tasks;
