create or replace function core.enqueue_task(
    p_queue text, p_task text, p_arguments jsonb, p_delay interval default '0', p_priority text default 'usual'
) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = pg_catalog, pg_temp
as $$
declare
    v_id text := gen_random_uuid();
    -- The body in Celery's message protocol 2: positional arguments, keyword arguments and follow-up tasks.
    v_body text := json_build_array(
        p_arguments, '{}'::json, '{"callbacks": null, "errbacks": null, "chain": null, "chord": null}'::json
    );
    -- These are priorities of Celery, and a Redis broker tells only 0, 3, 6 and 9 apart.
    v_priority integer := case p_priority when 'call' then 0 when 'timed' then 3 else 6 end;
begin
    -- A rollback would not give back the task's number, from which pgmq.metrics counts the tasks.
    if core.is_dry_run() then
        return;
    end if;
    perform pgmq.send(
        p_queue,
        jsonb_build_object(
            'body', translate(encode(convert_to(v_body, 'UTF8'), 'base64'), e'\n', ''),
            'content-type', 'application/json',
            'content-encoding', 'utf-8',
            'headers', jsonb_build_object(
                'lang', 'py', 'task', p_task, 'id', v_id, 'root_id', v_id, 'parent_id', null, 'group', null,
                'retries', 0, 'eta', null, 'expires', null, 'timelimit', '[null, null]'::jsonb, 'ignore_result', true
            ),
            'properties', jsonb_build_object(
                'correlation_id', v_id, 'reply_to', '', 'delivery_mode', 2, 'priority', v_priority,
                'delivery_tag', gen_random_uuid(), 'body_encoding', 'base64',
                'delivery_info', jsonb_build_object('exchange', '', 'routing_key', p_queue)
            )
        ),
        clock_timestamp() + p_delay
    );
end
$$;

comment on function core.enqueue_task(text, text, jsonb, interval, text) is
'Queues a Celery task in the queue alarm, default or bulk. A worker runs p_task with p_arguments (a JSON array) after this transaction has committed and p_delay has passed. Workers take tasks by p_priority: first "call", which carries a person''s call for help, then "timed", which has a slot or a schedule to keep, and then "usual". The broker may lose the task, so work that must happen also needs a table row from which a periodic task can queue it again.';
grant execute on function core.enqueue_task(text, text, jsonb, interval, text)
to saferoute_api, saferoute_auth, saferoute_tasks;
