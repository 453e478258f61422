create or replace function core.worker_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    with taken (queue, level, last_at) as (
        values
        ('alarm', 'red', (select max(q.last_read_at) from pgmq.q_alarm as q)),
        ('default', 'yellow', (select max(q.last_read_at) from pgmq.q_default as q)),
        ('bulk', 'yellow', (select max(q.last_read_at) from pgmq.q_bulk as q))
    )

    select
        'workers', 'red', o.problem,
        'Check that worker-beat runs, read the logs of worker-alarm and PostgreSQL, '
        'and look for a transaction that was left open.'
    from core.overdue_work() as o
    where o.problem is not null
    union all
    select
        'workers', t.level,
        format(
            case
                when w.is_working then 'The workers of the queue %s are behind: %s tasks wait, the first for %s.'
                else 'Nobody takes tasks from the queue %s: %s wait, the first for %s.'
            end,
            q.key, q.value ->> 'tasks', core.format_duration((q.value ->> 'oldest_s')::float8 * interval '1 second')
        ),
        format(
            case
                when w.is_working then 'If this lasts, run another worker-%s, or give its host more CPU.'
                else 'Check that worker-%s runs, with `saferoute status`.'
            end,
            q.key
        )
    from json_each(core.queue_state() -> 'queues') as q
    inner join taken as t on q.key = t.queue
    cross join lateral core.threshold_time(format('%s_queue_%s_s', t.queue, t.level)) as l (longest)
    cross join lateral (select t.last_at > clock_timestamp() - least(l.longest, '1 minute')) as w (is_working)
    where (q.value ->> 'oldest_s')::float8 * interval '1 second' > l.longest;
end
$$;

comment on function core.worker_concerns() is
'Lists the work that waits for a worker, for ops.verdict.';
