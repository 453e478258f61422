create or replace function core.is_closure_provisional(p_alert core.alerts) returns boolean
language sql stable parallel safe security invoker
as $$
select (core.provisional_until(p_alert) > now()) is true
$$;

comment on function core.is_closure_provisional(core.alerts) is
'Returns whether a contact has closed an alert so recently that it can be reopened. The function sets no '
'search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_closure_provisional(core.alerts) to saferoute_api, saferoute_tasks;
