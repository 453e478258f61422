create or replace function core.is_closure_provisional(p_alert core.alerts) returns boolean
language sql stable parallel safe security invoker
as $$
select (p_alert.ended_by_role = 'contact' and (
    p_alert.ended_at > now() - interval '1 hour' or p_alert.notice_at > now() - interval '30 minutes'
)) is true
$$;

comment on function core.is_closure_provisional(core.alerts) is
'Returns whether a contact has closed an alert within the last hour, in which it can be reopened. Words since the '
'end leave the contacts at least 30 minutes to answer them. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.is_closure_provisional(core.alerts) to saferoute_api, saferoute_tasks;
