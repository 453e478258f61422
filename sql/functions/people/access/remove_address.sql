create or replace function core.remove_address(p_user_id uuid, p_password_hash text, p_address text) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_user core.users := core.locked_account(p_user_id, p_password_hash);
begin
    if (p_address in (v_user.phone, v_user.email)) is not true then
        perform core.fail('SR242');
    elsif v_user.phone is null or v_user.email is null then
        perform core.fail('SR241');
    end if;
    v_user.phone := nullif(v_user.phone, p_address);
    v_user.email := nullif(v_user.email, p_address);
    perform ops.change_account(v_user, 'address_removed');
end
$$;

comment on function core.remove_address(uuid, text, text) is
'Removes one of an account''s two addresses. Raises SR241 for the only address, and SR242 for one that the account does not have.';
grant execute on function core.remove_address(uuid, text, text) to saferoute_auth;
