create or replace function core.has_new_crimes() returns boolean
language sql stable parallel safe security invoker
as $$
select exists (select from core.crime_changes)
$$;

comment on function core.has_new_crimes() is
'Returns whether crimes were added, changed or deleted since the last core.refresh_risk(). The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.has_new_crimes() to saferoute_tasks;
