create or replace function auth.set_language(p_user_id uuid, p_language text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.set_language(p_user_id, p_language)
$$;

comment on function auth.set_language(uuid, text) is
'Sets the user''s language, for PATCH /auth/me. See core.set_language.';
alter function auth.set_language(uuid, text) owner to saferoute_auth;
grant execute on function auth.set_language(uuid, text) to authenticator;
