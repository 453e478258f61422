create or replace function tasks.self_test() returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select to_json(t) from ops.self_test as t
$$;

comment on function tasks.self_test() is
'Returns the row of ops.self_test, for the metrics.';
alter function tasks.self_test() owner to saferoute_tasks;
grant execute on function tasks.self_test() to worker;
