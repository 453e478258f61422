create or replace function api.add_device(endpoint_id uuid, token text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.add_endpoint(core.require_user(), endpoint_id, 'fcm', token, null, null)
$$;

comment on function api.add_device(uuid, text) is
'Register a native app for push notifications about your walkers'' alerts and your own walks. token is its FCM registration token. The app generates endpoint_id, and calls again with the same id when the token changes.';
alter function api.add_device(uuid, text) owner to saferoute_api;
grant execute on function api.add_device(uuid, text) to authenticated;
