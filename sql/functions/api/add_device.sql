create or replace function api.add_device(endpoint_id uuid, token text, data_messages boolean default false)
returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.add_endpoint(core.require_user(), endpoint_id, 'fcm', token, null, null, data_messages is true)
$$;

comment on function api.add_device(uuid, text, boolean) is
'Register a native app for push notifications about your walkers'' alerts and your own walks. token is its Firebase installation ID or FCM registration token. The app generates endpoint_id, and calls again with the same id when the token changes. With data_messages, an Android app gets data messages and must show them itself, so that a later one cannot replace an SOS while the phone is offline.';
alter function api.add_device(uuid, text, boolean) owner to saferoute_api;
grant execute on function api.add_device(uuid, text, boolean) to authenticated;
