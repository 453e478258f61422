create or replace function tasks.escalate(p_time_limit interval default null) returns integer
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.escalate(100, p_time_limit)
$$;

comment on function tasks.escalate(interval) is
'Sends the escalation messages that are due for up to 100 alerts, and returns the number of alerts processed. It '
'begins no further alert after p_time_limit. See core.escalate.';
alter function tasks.escalate(interval) owner to saferoute_tasks;
grant execute on function tasks.escalate(interval) to worker;
