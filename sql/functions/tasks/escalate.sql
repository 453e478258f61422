create or replace function tasks.escalate() returns integer
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.escalate(100)
$$;

comment on function tasks.escalate() is
'Sends the escalation messages that are due for up to 100 alerts, and returns the number of alerts processed. If more alerts may be due, it queues another task.';
alter function tasks.escalate() owner to saferoute_tasks;
grant execute on function tasks.escalate() to worker;
