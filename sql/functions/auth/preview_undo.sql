create or replace function auth.preview_undo(p_token text, out user_id uuid, out preview json) returns record
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select (core.undo_link(p_token)).user_id, core.preview_undo(p_token)
$$;

comment on function auth.preview_undo(text) is
'Checks an undo link, and returns its account and what it would do. See core.preview_undo.';
alter function auth.preview_undo(text) owner to saferoute_auth;
grant execute on function auth.preview_undo(text) to authenticator;
