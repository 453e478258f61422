create or replace function core.warning_due_at(p_watch core.watches, p_warning text) returns timestamptz
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select case
    when p_warning = 'check_in_due' then core.check_in_due_at(p_watch)
    when p_warning = 'late' and p_watch.reason <> 'at_destination' then p_watch.state_since + 2 * p_watch.grace
    else p_watch.state_since + p_watch.grace
end
$$;

comment on function core.warning_due_at(core.watches, text) is
'Returns the deadline that a warning and its page state. For the reminder check_in_due, it is when the check-in is due. For the warnings late and overdue, it is when the contacts will be notified.';
grant execute on function core.warning_due_at(core.watches, text) to saferoute_api, saferoute_tasks;
