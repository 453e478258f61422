create or replace function core.announce_deliveries(p_alert core.alerts, p_added core.alert_deliveries[])
returns core.inbox_entries[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
    v_entries core.inbox_entries[] := '{}';
begin
    foreach v_delivery in array p_added loop
        if v_delivery.channel = 'live' then
            v_entries := v_entries || core.inbox_entry(
                p_alert, v_delivery.recipient_id, core.event_of_kind(v_delivery.kind),
                jsonb_build_object('from_name', v_delivery.from_name) || core.who_ended(p_alert, v_delivery.contact_id)
            );
        end if;
    end loop;
    -- One task claims all due messages of the alert.
    for v_delivery in select d.* from unnest(p_added) as d where d.channel <> 'live' order by d.reason <> 'call' loop
        exit when core.wake_for_delivery(v_delivery);
    end loop;
    -- The list is sorted, because the physical order of rows could reveal that the alert was cancelled under duress.
    perform core.append_alert_event(p_alert.alert_id, 'queued', null, jsonb_build_object(
        'kind', d.kind, 'tier', d.tier, 'deliveries', jsonb_agg(
            jsonb_build_object('delivery_id', d.delivery_id, 'contact_id', d.contact_id, 'channel', d.channel)
            order by d.contact_id, d.channel, d.delivery_id
        )
    ))
    from unnest(p_added) as d
    group by d.kind, d.tier
    order by d.kind, d.tier;
    return v_entries;
end
$$;

comment on function core.announce_deliveries(core.alerts, core.alert_deliveries[]) is
'Wakes a worker for new deliveries, records them in the ledger, and returns the inbox entries among them.';
grant execute on function core.announce_deliveries(core.alerts, core.alert_deliveries[])
to saferoute_api, saferoute_tasks;
