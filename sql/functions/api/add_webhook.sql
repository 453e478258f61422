create or replace function api.add_webhook(endpoint_id uuid, url text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.add_endpoint(core.require_user(), endpoint_id, 'webhook', url, null, null)
$$;

comment on function api.add_webhook(uuid, text) is
'Register an https URL to which your walkers'' alerts are posted. The response contains the secret that signs each post. It is shown only once.';
alter function api.add_webhook(uuid, text) owner to saferoute_api;
grant execute on function api.add_webhook(uuid, text) to authenticated;
