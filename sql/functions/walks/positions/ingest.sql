create or replace function core.ingest(
    p_user_id uuid, p_journey_id uuid, p_points json, p_since timestamptz, p_until timestamptz, p_near box
) returns bigint
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (core.store_points(p_user_id, p_journey_id, p_points, p_since, p_until, p_near)).accepted;
end
$$;

comment on function core.ingest(uuid, uuid, json, timestamptz, timestamptz, box) is
'Stores points like core.store_points, without notifying watchers, and returns how many were new.';
grant execute on function core.ingest(uuid, uuid, json, timestamptz, timestamptz, box) to saferoute_api;
