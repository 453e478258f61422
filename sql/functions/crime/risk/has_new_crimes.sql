create or replace function tasks.has_new_crimes() returns boolean
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select exists (select from core.crime_changes) or exists (select from core.risk_tests as t where t.street_weight is null)
$$;

comment on function tasks.has_new_crimes() is
'Returns whether there are crimes that the risk of streets and the map do not include yet, or not as they are now shown.';
alter function tasks.has_new_crimes() owner to saferoute_tasks;
grant execute on function tasks.has_new_crimes() to worker;
