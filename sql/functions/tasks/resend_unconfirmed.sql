create or replace function tasks.resend_unconfirmed(p_now timestamptz default null) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.resend_unconfirmed(coalesce(p_now, now()))
$$;

comment on function tasks.resend_unconfirmed(timestamptz) is
'Queues one call for help for its next provider, if its receipt is overdue. Call it until it returns false.';
alter function tasks.resend_unconfirmed(timestamptz) owner to saferoute_tasks;
grant execute on function tasks.resend_unconfirmed(timestamptz) to worker;
