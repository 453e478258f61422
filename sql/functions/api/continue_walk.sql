create or replace function api.continue_walk(journey_id uuid, device_id uuid) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.continue_walk(core.require_user(), journey_id, device_id, clock_timestamp())
$$;

comment on function api.continue_walk(uuid, uuid) is
'Say that this device now sends the positions of a watched walk. The app makes up `device_id`, and keeps it. '
'Your other devices find that id in my_watch, and should then stop sending.';
alter function api.continue_walk(uuid, uuid) owner to saferoute_api;
grant execute on function api.continue_walk(uuid, uuid) to authenticated;
