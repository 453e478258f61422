create or replace function tasks.claim_delivery(p_delivery_id uuid, p_lease interval default '10 s') returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    return (core.claim_deliveries(p_delivery_id, p_lease, false))[1];
end
$$;

comment on function tasks.claim_delivery(uuid, interval) is
'Claims only this delivery, for p_lease, and returns its message, or null. See core.claim_deliveries.';
alter function tasks.claim_delivery(uuid, interval) owner to saferoute_tasks;
grant execute on function tasks.claim_delivery(uuid, interval) to worker;
