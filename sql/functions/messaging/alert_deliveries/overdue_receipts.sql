create or replace function core.overdue_receipts() returns integer
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select count(*)
        from core.owed_messages as o
        inner join core.alerts as a on o.alert_id = a.alert_id
        where o.kind = 'lapse' and a.state = 'active' and not a.is_drill and (
            select min(d.sent_at) filter (where d.state = 'sent') < now() - interval '2 minutes'
                and bool_and(d.delivered_at is null and d.acknowledged_at is null)
            from core.alert_deliveries as d
            left join core.senders as s on d.channel = s.channel and d.provider = s.provider
            where d.alert_id = a.alert_id and d.channel = 'sms' and s.has_receipts is not false
        )
    );
end
$$;

comment on function core.overdue_receipts() is
'Counts the unanswered alerts of which a provider accepted an SMS over two minutes ago, and has reported none as '
'delivered. The SMS may be waiting in its queue.';
grant execute on function core.overdue_receipts() to saferoute_tasks;
