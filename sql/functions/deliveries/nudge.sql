create or replace function core.nudge(p_limit integer) returns integer
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_nudged integer := 0;
    v_count integer;
begin
    -- Allow only one run of this function at a time, because a concurrent run would queue the same tasks again.
    if not pg_try_advisory_xact_lock(hashtextextended('saferoute nudge', 0)) then
        return 0;
    end if;
    perform core.heed_clock();
    -- Add no tasks to a queue that is already long. Its workers are merely busy, and more tasks would not help.
    if core.waiting_tasks('alarm', p_limit) < p_limit then
        perform core.enqueue_task('alarm', 'deliver', jsonb_build_array(d)) from core.due_deliveries(p_limit) as d;
        get diagnostics v_nudged = row_count;
        perform core.enqueue_task('alarm', 'send_message', jsonb_build_array(m)) from core.due_messages('alarm', p_limit) as m;
        get diagnostics v_count = row_count;
        v_nudged := v_nudged + v_count;
    end if;
    if core.waiting_tasks('default', p_limit) < p_limit then
        perform core.enqueue_task('default', 'send_message', jsonb_build_array(m)) from core.due_messages('default', p_limit) as m;
        get diagnostics v_count = row_count;
        v_nudged := v_nudged + v_count;
    end if;
    return v_nudged;
end
$$;

comment on function core.nudge(integer) is
'Queues a task for each delivery and message that is due and unclaimed, up to p_limit of each kind (deliveries, warnings to walkers, other messages), and returns how many tasks it queued. This replaces lost tasks: even if the broker loses all of them, messages are delayed by only a few seconds.';
revoke all on function core.nudge(integer) from public;
grant execute on function core.nudge(integer) to saferoute_tasks;
