create or replace function api.decline_contact(token text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.answer_by_link(token, false)
$$;

comment on function api.decline_contact(text) is
'Decline to be an emergency contact. This also withdraws consent that was given before.';
alter function api.decline_contact(text) owner to saferoute_api;
grant execute on function api.decline_contact(text) to web_anon, authenticated;
