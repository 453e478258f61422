create or replace function auth.my_account(p_user_id uuid) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_account(p_user_id)
$$;

comment on function auth.my_account(uuid) is
'Returns the user''s account, for GET /auth/me. See core.my_account.';
alter function auth.my_account(uuid) owner to saferoute_auth;
grant execute on function auth.my_account(uuid) to authenticator;
