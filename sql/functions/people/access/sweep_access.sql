create or replace function ops.sweep_access(p_now timestamptz) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.reset_due_codes(p_now);
select core.ask_contacts_again(p_now);
select core.send_access_notices(null, p_now);
$$;

comment on function ops.sweep_access(timestamptz) is
'Resets the codes that are due, asks contacts to confirm, and sends the notices that have waited. It is SECURITY DEFINER because workers may not change codes or read undo links.';
grant execute on function ops.sweep_access(timestamptz) to saferoute_tasks;
