create or replace function core.password_of(p_user_id uuid) returns text
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select u.password_hash from core.users as u where u.user_id = p_user_id
$$;

comment on function core.password_of(uuid) is
'Returns the password hash of an account, or null if the user has no account in core.users.';
grant execute on function core.password_of(uuid) to saferoute_auth;
