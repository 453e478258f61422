create or replace function auth.empty_account(p_user_id uuid) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.empty_account(p_user_id, null)
$$;

comment on function auth.empty_account(uuid) is
'Deletes the data of a closed account, as the second step of DELETE /auth/account. See ops.empty_account.';
alter function auth.empty_account(uuid) owner to saferoute_auth;
grant execute on function auth.empty_account(uuid) to authenticator;
