create or replace function ops.work() returns json
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_state constant json := core.queue_state();
begin
    perform core.require_operator();
    return json_build_object(
        'queues', (
            select json_agg(json_build_object(
                'queue', q.key, 'tasks', q.value -> 'tasks', 'oldest_s', q.value -> 'oldest_s'
            ) order by q.place)
            from json_each(v_state -> 'queues') with ordinality as q (key, value, place)
        ),
        'deliveries', v_state -> 'deliveries',
        'messages', v_state -> 'messages',
        'dead_letters', (
            select coalesce(json_agg(to_json(d) order by d.queued_at desc), '[]')
            from (
                select
                    l.delivery_id, l.cause, l.alert_state, l.is_drill, l.kind, l.channel, l.attempts, l.error, l.queued_at
                from ops.dead_letters as l
                order by l.queued_at desc
                limit 100
            ) as d
        ),
        'services', (
            select coalesce(json_agg(json_build_object(
                'service', o.service, 'account', o.account, 'state', o.state, 'failing_since', o.failing_since,
                'error', o.error, 'next_try_at', o.next_try_at
            ) order by o.failing_since), '[]')
            from ops.outbound_health as o
        ),
        'manual', json_build_object(
            'queues', 'how-to/run-workers',
            'dead_letters', 'how-to/look-after-alerts',
            'services', 'how-to/run-workers'
        )
    );
end
$$;

comment on function ops.work() is
'Return the backlog: tasks per queue, messages that are due, the last 100 dead letters, and the external services that have failed.';
grant execute on function ops.work() to operator, saferoute_api;
