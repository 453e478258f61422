create or replace function api.contact_invitation(token text) returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.contact_invitation(token)
$$;

comment on function api.contact_invitation(text) is
'Show an invitation to be an emergency contact. The response has the sender''s name, the consent statement and your answer so far. token is the part of the link after #.';
alter function api.contact_invitation(text) owner to saferoute_api;
grant execute on function api.contact_invitation(text) to web_anon, authenticated;
