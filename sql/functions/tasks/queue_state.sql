create or replace function tasks.queue_state() returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.queue_state()
$$;

comment on function tasks.queue_state() is
'Returns the workers'' backlog: the number and age of waiting tasks, deliveries and messages, the number of dead letters, and the failing services.';
alter function tasks.queue_state() owner to saferoute_tasks;
grant execute on function tasks.queue_state() to worker;
