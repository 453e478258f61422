create or replace function api.connect_contact(token text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.connect_contact(core.require_user(), token)
$$;

comment on function api.connect_contact(text) is
'Connect a contact invitation to your account, using the link that you were sent. That walker''s alerts then also reach your account, and the browsers and webhooks that you have added.';
alter function api.connect_contact(text) owner to saferoute_api;
grant execute on function api.connect_contact(text) to authenticated;
