create or replace function api.accept_contact(token text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.answer_by_link(token, true)
$$;

comment on function api.accept_contact(text) is
'Agree to be an emergency contact. No account is needed, and it also works after you have declined.';
alter function api.accept_contact(text) owner to saferoute_api;
grant execute on function api.accept_contact(text) to web_anon, authenticated;
