create or replace function tasks.outside_state() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.outside_state()
$$;

comment on function tasks.outside_state() is
'Returns the figures for the metrics of external services: budgets, model calls and open circuit breakers.';
alter function tasks.outside_state() owner to saferoute_tasks;
grant execute on function tasks.outside_state() to worker;
