create or replace function core.tell_updates(p_alert core.alerts, p_now timestamptz) returns core.inbox_entries[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_entries core.inbox_entries [];
begin
    with told as (
        update core.alert_deliveries as d set state = 'sent', sent_at = clock_timestamp(), attempts = 1
        where d.alert_id = p_alert.alert_id and d.kind = 'updated' and d.channel = 'live' and d.state = 'queued'
            and d.due_at <= p_now and d.recipient_id is not null
        returning d.recipient_id, d.from_name
    )
    select array_agg(core.inbox_entry(p_alert, t.recipient_id, 'updated', jsonb_build_object('from_name', t.from_name)))
    into v_entries
    from told as t;
    perform core.enqueue_task('alarm', 'deliver', jsonb_build_array(d.delivery_id))
    from core.alert_deliveries as d
    where d.alert_id = p_alert.alert_id and d.kind = 'updated' and d.channel <> 'live' and d.state = 'queued'
        and d.attempts = 0 and d.due_at <= p_now;
    return coalesce(v_entries, '{}');
end
$$;
comment on function core.tell_updates(core.alerts, timestamptz) is
'Queues a task to send each update message that is due. core.add_updates creates these messages when a walker calls for help again. Returns the entries to pass to core.add_inbox_entries.';
revoke all on function core.tell_updates(core.alerts, timestamptz) from public;
grant execute on function core.tell_updates(core.alerts, timestamptz) to saferoute_api, saferoute_tasks;
