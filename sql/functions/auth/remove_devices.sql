create or replace function auth.remove_devices(p_user_id uuid, p_of_session text, p_but_session text) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.remove_devices(p_user_id, p_of_session, p_but_session)
$$;

comment on function auth.remove_devices(uuid, text, text) is
'Removes the browsers and apps of ended sessions. See core.remove_devices.';
alter function auth.remove_devices(uuid, text, text) owner to saferoute_auth;
grant execute on function auth.remove_devices(uuid, text, text) to authenticator;
