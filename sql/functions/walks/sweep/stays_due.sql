create or replace function core.stays_due(p_failed_at timestamptz, p_is_alarm_due boolean) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_failed_at is not null or p_is_alarm_due
$$;

comment on function core.stays_due(timestamptz, boolean) is
'Returns whether a watch was left due by its last check, because that check failed or its alarm has yet to be raised. core.overdue_work reports such a watch, and a sweep must not wait for it to go away. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.stays_due(timestamptz, boolean) to saferoute_tasks;
