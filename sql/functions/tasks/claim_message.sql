create or replace function tasks.claim_message(p_message_id uuid, p_lease interval default '10 s') returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.claim_message(p_message_id, p_lease)
$$;

comment on function tasks.claim_message(uuid, interval) is
'Claims a queued message that is due to be sent, with a lease of p_lease. Returns the message to send, or null if there is nothing to do.';
alter function tasks.claim_message(uuid, interval) owner to saferoute_tasks;
grant execute on function tasks.claim_message(uuid, interval) to worker;
