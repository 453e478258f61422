create or replace function core.hold_journey(p_user_id uuid, p_journey_id uuid) returns core.journeys
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- Take the lock before reading the journey. If an erasure holds the lock, it will have hidden the journey by the
    -- time we get the lock, so the upload fails.
    perform pg_advisory_xact_lock_shared(core.uploads_key(p_user_id));
    return core.own_journey(p_user_id, p_journey_id);
end
$$;

comment on function core.hold_journey(uuid, uuid) is
'Returns the user''s journey like core.own_journey, for callers that add points to it. It also blocks an erasure of the user until the transaction ends.';
grant execute on function core.hold_journey(uuid, uuid) to saferoute_api;
