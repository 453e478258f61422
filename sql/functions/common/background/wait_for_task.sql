create or replace function tasks.wait_for_task(p_queue text, p_timeout interval, p_pause interval) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
set enable_seqscan = 'off'
as $$
declare
    v_until constant timestamptz := clock_timestamp() + p_timeout;
    v_due_at timestamptz;
begin
    loop
        -- Each queue has its own statement, so that PostgreSQL keeps its plan.
        case p_queue
            when 'alarm' then
                select min(q.vt) into v_due_at from pgmq.q_alarm as q;
            when 'default' then
                select min(q.vt) into v_due_at from pgmq.q_default as q;
            when 'bulk' then
                select min(q.vt) into v_due_at from pgmq.q_bulk as q;
            else
                v_due_at := null;
        end case;
        exit when least(v_due_at, v_until) <= clock_timestamp();
        perform pg_sleep(date_part('epoch', p_pause));
    end loop;
end
$$;

comment on function tasks.wait_for_task(text, interval, interval) is
'Waits until a queue has a task that is due, or for at most p_timeout, and checks after every p_pause. It takes no '
'task. Workers use it instead of pgmq.read_with_poll, which plans and runs an update at every check.';
alter function tasks.wait_for_task(text, interval, interval) owner to saferoute_tasks;
grant execute on function tasks.wait_for_task(text, interval, interval) to worker;
