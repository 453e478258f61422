create or replace function tasks.nudge(p_limit integer) returns integer
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.nudge(p_limit)
$$;

comment on function tasks.nudge(integer) is
'Queues a send task for deliveries and messages that are due but that no worker has claimed, for example because the broker lost their task. It handles up to p_limit of each, and returns their number.';
alter function tasks.nudge(integer) owner to saferoute_tasks;
grant execute on function tasks.nudge(integer) to worker;
