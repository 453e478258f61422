create or replace function auth.note_sign_in(p_address text, p_password_hash text) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_sign_in(p_address, p_password_hash)
$$;

comment on function auth.note_sign_in(text, text) is
'Records and reports a sign-in, for POST /auth/sign-in. See core.note_sign_in.';
alter function auth.note_sign_in(text, text) owner to saferoute_auth;
grant execute on function auth.note_sign_in(text, text) to authenticator;
