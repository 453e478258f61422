create or replace function tasks.unreached_alerts() returns integer
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select count(*)::integer from core.unreached()
$$;

comment on function tasks.unreached_alerts() is
'Counts the real alerts of the last hour that have reached no contact, for the metric saferoute_alerts_unreached.';
alter function tasks.unreached_alerts() owner to saferoute_tasks;
grant execute on function tasks.unreached_alerts() to worker;
