create or replace function core.worker_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    with backlog as (select core.queue_state() as facts)

    select
        'workers', 'red', o.problem,
        'Check that worker-beat runs, read the logs of worker-alarm and PostgreSQL, '
        'and look for a transaction that was left open.'
    from core.overdue_work() as o
    where o.problem is not null
    union all
    select
        'workers', l.level,
        format(
            'Nobody takes tasks from the queue %s: %s wait, the first for %s.',
            q.key, q.value ->> 'tasks', core.format_duration((q.value ->> 'oldest_s')::float8 * interval '1 second')
        ),
        format('Check that worker-%s runs, with `saferoute status`.', q.key)
    from backlog as b
    cross join lateral json_each(b.facts -> 'queues') as q
    inner join (values ('alarm', 'red'), ('default', 'yellow'), ('bulk', 'yellow')) as l (queue, level)
        on q.key = l.queue
    where (q.value ->> 'oldest_s')::numeric > core.threshold(format('%s_queue_%s_s', l.queue, l.level))
    union all
    select
        'workers', 'yellow', format('Codes and invitations are late: %s.', b.facts #>> '{messages,due}'),
        'Check worker-default and the providers, with `saferoute check`.'
    from backlog as b
    where (b.facts #>> '{messages,oldest_s}')::numeric > core.threshold('code_yellow_s');
end
$$;

comment on function core.worker_concerns() is
'Lists the work that waits for a worker, for ops.verdict.';
