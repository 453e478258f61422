create or replace function api.operator_queues() returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.work()
$$;

comment on function api.operator_queues() is
'Show the pending work and recent failures. The response covers queued tasks, queued messages, abandoned messages and external services that have failed.';
alter function api.operator_queues() owner to saferoute_api;
grant execute on function api.operator_queues() to web_operator;
