create or replace function tasks.nudge(p_limit integer) returns integer
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_nudged integer := 0;
    v_count integer;
    v_queue text;
    v_waiting record;
begin
    -- Allow only one run of this function at a time, because a concurrent run would queue the same tasks again.
    if not pg_try_advisory_xact_lock(hashtextextended('saferoute nudge', 0)) then
        return 0;
    end if;
    perform core.read_clock();
    perform core.correct_future_due_times();
    perform core.drop_outdated_messages();
    foreach v_queue in array '{alarm,default}'::text [] loop
        select w.* into v_waiting from core.waiting_tasks(v_queue, p_limit) as w;
        if v_queue = 'alarm' and v_waiting.tasks > 0 then
            perform core.nudge_calls();
        end if;
        -- Add no tasks to a queue that is already long. Its workers are merely busy, and more tasks would not help.
        continue when v_waiting.tasks = p_limit;
        -- A task cannot have been missed before the workers have reached its time. Repeating the later ones would
        -- double the queue just when the workers have fallen behind.
        perform core.enqueue_task(v_queue, t.task, jsonb_build_array(t.id), '0', t.priority)
        from (
            select 'deliver', n, (
                select case d.reason when 'call' then 'call' else 'usual' end
                from core.alert_deliveries as d
                where d.delivery_id = n
            )
            from core.due_deliveries(p_limit, v_waiting.since) as n
            where v_queue = 'alarm'
            union all
            select 'send_message', m, 'usual' from core.due_messages(v_queue, p_limit, v_waiting.since) as m
        ) as t (task, id, priority);
        get diagnostics v_count = row_count;
        v_nudged := v_nudged + v_count;
    end loop;
    -- This comes last, because sending messages wait for its lock until the commit.
    perform core.assign_slots(s) from core.senders as s where s.is_limited and s.prefixes <> '{}';
    return v_nudged;
end
$$;

comment on function tasks.nudge(integer) is
'Queues a task for each delivery and message that is unclaimed and has been due for longer than any task has waited, up to p_limit of each kind (deliveries, warnings to walkers, other messages), and returns how many tasks it queued. This replaces lost tasks: even if the broker loses all of them, messages are delayed by only a few seconds. It also notices steps of the clock, drops outdated messages, and gives out the next slots of limited senders.';
alter function tasks.nudge(integer) owner to saferoute_tasks;
grant execute on function tasks.nudge(integer) to worker;
