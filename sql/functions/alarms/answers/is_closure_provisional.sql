create or replace function core.is_closure_provisional(p_alert core.alerts) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select (p_alert.ended_by_role = 'contact' and p_alert.ended_at > now() - interval '1 hour') is true
$$;

comment on function core.is_closure_provisional(core.alerts) is
'Returns whether a contact has closed an alert within the last hour, in which contacts may reopen it.';
