create or replace function tasks.sweep_reports() returns integer
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.sweep_reports()
$$;

comment on function tasks.sweep_reports() is
'Queues a task for each report that no worker is generating. Returns the number of queued tasks.';
alter function tasks.sweep_reports() owner to saferoute_tasks;
grant execute on function tasks.sweep_reports() to worker;
