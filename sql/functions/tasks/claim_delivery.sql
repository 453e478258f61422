create or replace function tasks.claim_delivery(p_delivery_id uuid, p_lease interval default '10 s') returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.claim_delivery(p_delivery_id, p_lease)
$$;

comment on function tasks.claim_delivery(uuid, interval) is
'Claims a delivery (a message about an alert) that is due to be sent, with a lease of p_lease. Returns the message to send, or null if there is nothing to do.';
alter function tasks.claim_delivery(uuid, interval) owner to saferoute_tasks;
grant execute on function tasks.claim_delivery(uuid, interval) to worker;
