create or replace function tasks.claim_deliveries(p_delivery_id uuid) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    return to_json(core.claim_deliveries(p_delivery_id, '10 s', true));
end
$$;

comment on function tasks.claim_deliveries(uuid) is
'Claims all due deliveries of this delivery''s alert for ten seconds, and returns their messages. See '
'core.claim_deliveries.';
alter function tasks.claim_deliveries(uuid) owner to saferoute_tasks;
grant execute on function tasks.claim_deliveries(uuid) to worker;
