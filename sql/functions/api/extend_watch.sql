create or replace function api.extend_watch(journey_id uuid, expected_at timestamptz) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.extend_watch(core.require_user(), journey_id, expected_at, clock_timestamp())
$$;

comment on function api.extend_watch(uuid, timestamptz) is
'Change the expected time of arrival of a watched walk. null removes it if the watch has check-ins, and otherwise lets the server work it out from the route or the destination.';
alter function api.extend_watch(uuid, timestamptz) owner to saferoute_api;
grant execute on function api.extend_watch(uuid, timestamptz) to authenticated;
