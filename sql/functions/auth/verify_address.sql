create or replace function auth.verify_address(
    p_user_id uuid, p_channel text, p_address text, p_code text
) returns text
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.verify_address(p_user_id, p_channel, p_address, p_code)
$$;

comment on function auth.verify_address(uuid, text, text, text) is
'Sets a verified phone number or e-mail address, for POST /auth/verify. Returns null on success, or else an error code. See core.verify_address.';
alter function auth.verify_address(uuid, text, text, text) owner to saferoute_auth;
grant execute on function auth.verify_address(uuid, text, text, text) to authenticator;
