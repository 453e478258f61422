create or replace function auth.password_of(p_user_id uuid) returns text
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.password_of(p_user_id)
$$;

comment on function auth.password_of(uuid) is
'Returns a user''s password hash, or null without an account, for POST /auth/verify. See core.password_of.';
alter function auth.password_of(uuid) owner to saferoute_auth;
grant execute on function auth.password_of(uuid) to authenticator;
