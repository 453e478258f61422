create or replace function auth.end_all_access(
    p_user_id uuid, p_session_id text, p_old_hash text, p_new_hash text, p_keep_address text, p_keep_contacts uuid[]
) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.end_all_access(p_user_id, p_session_id, p_old_hash, p_new_hash, p_keep_address, p_keep_contacts)
$$;

comment on function auth.end_all_access(uuid, text, text, text, text, uuid[]) is
'Ends all access, for DELETE /auth/access. See ops.end_all_access.';
alter function auth.end_all_access(uuid, text, text, text, text, uuid[]) owner to saferoute_auth;
grant execute on function auth.end_all_access(uuid, text, text, text, text, uuid[]) to authenticator;
