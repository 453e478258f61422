create or replace function auth.check_kept_address(p_user_id uuid, p_keep_address text) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.address_to_remove(p_user_id, p_keep_address)
$$;

comment on function auth.check_kept_address(uuid, text) is
'Raises the error that DELETE /auth/access would get for this address, so that the API can refuse the call before it ends any session.';
alter function auth.check_kept_address(uuid, text) owner to saferoute_auth;
grant execute on function auth.check_kept_address(uuid, text) to authenticator;
