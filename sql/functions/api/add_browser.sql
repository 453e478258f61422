create or replace function api.add_browser(endpoint_id uuid, url text, p256dh text, auth text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.add_endpoint(core.require_user(), endpoint_id, 'web_push', url, p256dh, auth)
$$;

comment on function api.add_browser(uuid, text, text, text) is
'Register this browser for push notifications about your walkers'' alerts. url, p256dh and auth come from its PushSubscription. The app generates endpoint_id.';
alter function api.add_browser(uuid, text, text, text) owner to saferoute_api;
grant execute on function api.add_browser(uuid, text, text, text) to authenticated;
