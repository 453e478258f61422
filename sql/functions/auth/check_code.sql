create or replace function auth.check_code(
    p_purpose text, p_address text, p_user_id uuid, p_code text
) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.check_code(p_purpose, p_address, p_user_id, p_code)
$$;

comment on function auth.check_code(text, text, uuid, text) is
'Returns whether a one-time code is right. The API calls it before the expensive step of hashing a password. See core.check_code.';
alter function auth.check_code(text, text, uuid, text) owner to saferoute_auth;
grant execute on function auth.check_code(text, text, uuid, text) to authenticator;
