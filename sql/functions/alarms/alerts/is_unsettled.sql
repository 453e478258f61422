create or replace function core.is_unsettled(p_ended_at timestamptz, p_provisional_until timestamptz) returns boolean
language sql stable parallel safe security invoker
as $$
select p_ended_at is null or (p_provisional_until > now()) is true
$$;

comment on function core.is_unsettled(timestamptz, timestamptz) is
'Returns whether an alert is open, or a contact has closed it and it can still be reopened. It takes two columns of '
'core.alerts, because some roles may not read the others. The function sets no search_path, so that PostgreSQL can '
'inline it.';
grant execute on function core.is_unsettled(timestamptz, timestamptz)
to saferoute_api, saferoute_tasks, saferoute_ingest, saferoute_live, operator;
