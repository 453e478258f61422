create or replace function auth.undo_change(p_token text, p_password_hash text) returns uuid
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.undo_change(p_token, p_password_hash)
$$;

comment on function auth.undo_change(text, text) is
'Uses an undo link, for POST /auth/undo. See core.undo_change.';
alter function auth.undo_change(text, text) owner to saferoute_auth;
grant execute on function auth.undo_change(text, text) to authenticator;
