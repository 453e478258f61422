create or replace function auth.change_password(p_user_id uuid, p_old_hash text, p_new_hash text) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.change_password(p_user_id, p_old_hash, p_new_hash)
$$;

comment on function auth.change_password(uuid, text, text) is
'Changes a password, for POST /auth/password. See core.change_password.';
alter function auth.change_password(uuid, text, text) owner to saferoute_auth;
grant execute on function auth.change_password(uuid, text, text) to authenticator;
