create or replace function core.change_password(p_user_id uuid, p_old_hash text, p_new_hash text) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_user core.users := core.locked_account(p_user_id, p_old_hash);
begin
    v_user.password_hash := p_new_hash;
    perform ops.change_account(v_user, 'password_changed');
end
$$;

comment on function core.change_password(uuid, text, text) is
'Sets a new password, and tells the account''s addresses. p_old_hash is the hash that the current password was checked against. Raises SR040 if that hash has been replaced since.';
grant execute on function core.change_password(uuid, text, text) to saferoute_auth;
