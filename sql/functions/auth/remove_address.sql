create or replace function auth.remove_address(p_user_id uuid, p_password_hash text, p_address text) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
-- Ending all access removes an address without this check, because an intruder may be reading that mailbox.
select core.check_email_change(u.user_id, null) from core.users as u
where u.user_id = p_user_id and u.email = p_address and u.phone is not null;
select core.remove_address(p_user_id, p_password_hash, p_address)
$$;

comment on function auth.remove_address(uuid, text, text) is
'Removes an address, for DELETE /auth/address. See core.remove_address.';
alter function auth.remove_address(uuid, text, text) owner to saferoute_auth;
grant execute on function auth.remove_address(uuid, text, text) to authenticator;
