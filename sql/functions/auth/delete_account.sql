create or replace function auth.delete_account(p_user_id uuid) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.close_account(p_user_id)
$$;

comment on function auth.delete_account(uuid) is
'Closes an account, for DELETE /auth/account, after the user has proved their identity. See ops.close_account.';
alter function auth.delete_account(uuid) owner to saferoute_auth;
grant execute on function auth.delete_account(uuid) to authenticator;
