create or replace function auth.find_sign_in(p_address text) returns table (user_id uuid, password_hash text)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select * from core.find_sign_in(p_address)
$$;

comment on function auth.find_sign_in(text) is
'Returns the user id and password hash of an address, or no row, for POST /auth/sign-in. See core.find_sign_in.';
alter function auth.find_sign_in(text) owner to saferoute_auth;
grant execute on function auth.find_sign_in(text) to authenticator;
