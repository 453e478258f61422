create or replace function core.waiting_tasks(p_queue text, p_limit integer, out tasks integer, out since timestamptz)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    execute format(
        'select count(*), min(w.vt) from (select q.vt from pgmq.%I as q where q.vt <= clock_timestamp() limit $1) as w', 'q_' || p_queue
    ) into tasks, since using p_limit;
end
$$;

comment on function core.waiting_tasks(text, integer) is
'Counts the tasks that wait in a queue, up to p_limit, and says since when the oldest of those has waited.';
grant execute on function core.waiting_tasks(text, integer) to saferoute_tasks;
