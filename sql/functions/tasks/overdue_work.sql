create or replace function tasks.overdue_work() returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select json_object_agg(o.kind, o.overdue_s) from core.overdue_work() as o
$$;

comment on function tasks.overdue_work() is
'Returns how many seconds the workers are behind with watches and with alerts, for the metric saferoute_overdue_seconds.';
alter function tasks.overdue_work() owner to saferoute_tasks;
grant execute on function tasks.overdue_work() to worker;
