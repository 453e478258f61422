create or replace function core.provisional_until(p_alert core.alerts) returns timestamptz
language sql stable parallel safe security invoker
as $$
select case p_alert.ended_by_role
    when 'contact' then greatest(p_alert.ended_at + interval '1 hour', p_alert.notice_at + interval '30 minutes')
end
$$;

comment on function core.provisional_until(core.alerts) is
'Returns until when an alert that a contact has closed can be reopened, and null for any other. That is an hour, and '
'words since the end leave the contacts at least 30 minutes to answer them. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.provisional_until(core.alerts) to saferoute_api, saferoute_tasks;
