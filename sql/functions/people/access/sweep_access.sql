create or replace function ops.sweep_access(p_now timestamptz, p_limit integer) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
-- The SOS of a walker who is locked here would wait for as long as this function does.
set lock_timeout = '40ms'
as $$
select p_limit <= greatest(
    core.reset_due_codes(p_now, p_limit),
    core.ask_contacts_again(p_now, p_limit),
    core.send_access_notices(null, p_now, p_limit)
)
$$;

comment on function ops.sweep_access(timestamptz, integer) is
'Resets the codes that are due, asks contacts to confirm, and sends the notices that have waited, up to p_limit of each. Returns whether more may be due. It is SECURITY DEFINER because workers may not change codes or read undo links.';
grant execute on function ops.sweep_access(timestamptz, integer) to saferoute_tasks;
