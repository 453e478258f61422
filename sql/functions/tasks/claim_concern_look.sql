create or replace function tasks.claim_concern_look() returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.claim_concern_look(now())
$$;

comment on function tasks.claim_concern_look() is
'Claims the next look for concerns to e-mail to the operator. Returns true, or null if no look is due.';
alter function tasks.claim_concern_look() owner to saferoute_tasks;
grant execute on function tasks.claim_concern_look() to worker;
