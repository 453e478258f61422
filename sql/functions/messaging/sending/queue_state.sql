create or replace function core.queue_state() returns json
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return json_build_object(
        'queues', (
            select json_object_agg(q.queue, json_build_object('tasks', q.tasks, 'oldest_s', q.oldest_s))
            from (
                select
                    n.queue,
                    count(w.vt) as tasks,
                    coalesce(round(extract(epoch from clock_timestamp() - min(w.vt))::numeric, 3), 0) as oldest_s
                from unnest('{alarm,default,bulk}'::text []) as n (queue)
                left join lateral (
                    select q.vt from pgmq.q_alarm as q where n.queue = 'alarm'
                    union all
                    select q.vt from pgmq.q_default as q where n.queue = 'default'
                    union all
                    select q.vt from pgmq.q_bulk as q where n.queue = 'bulk'
                ) as w on w.vt <= clock_timestamp()
                group by n.queue
            ) as q
        ),
        'deliveries', (
            select json_build_object(
                'due', count(*),
                'oldest_s', coalesce(round(extract(epoch from clock_timestamp() - min(d.next_attempt_at))::numeric, 3), 0),
                'unconfirmed', core.overdue_receipts(),
                'claimed', count(*) filter (where d.claimed_until > clock_timestamp()),
                'retried', count(*) filter (where d.attempts > 0 and d.claimed_until is null)
            )
            from core.sendable_deliveries as d
        ),
        'messages', (
            select json_build_object(
                'due', count(*),
                'oldest_s', coalesce(round(extract(epoch from clock_timestamp() - min(m.next_attempt_at))::numeric, 3), 0)
            )
            from core.outbound_messages as m
            where m.status in ('queued', 'claimed') and m.next_attempt_at <= clock_timestamp()
        ),
        'dead_letters', (
            select count(distinct (d.contact_id, d.address_digest)) from core.alert_deliveries as d where d.is_dead
        ),
        'failing', (
            select coalesce(json_object_agg(f.service, json_build_object('down', f.down, 'for_s', f.for_s)), '{}')
            from (
                select
                    s.service,
                    count(s.opened_at) as down,
                    round(extract(epoch from clock_timestamp() - min(s.failing_since))::numeric, 3) as for_s
                from core.outbound_services as s
                where s.failures > 0
                group by s.service
            ) as f
        )
    );
end
$$;

comment on function core.queue_state() is
'Returns the workers'' backlog. For the tasks in each queue, and for due deliveries and messages (including claimed ones), it gives the count and the longest wait in seconds. It also counts the deliveries that were given up (dead letters). For each failing external service, for_s is how long it has been failing, and "down" is the number of its accounts or hosts whose circuit breaker is open.';
grant execute on function core.queue_state() to saferoute_tasks;
