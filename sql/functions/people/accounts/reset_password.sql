create or replace function auth.reset_password(
    p_address text, p_code text, p_password_hash text, out user_id uuid, out refusal text
) returns record
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_user core.users;
begin
    if core.check_code('reset_password', p_address, null, p_code) then
        delete from core.codes as c where c.purpose = 'reset_password' and c.address = p_address;
        select u.* into v_user from core.users as u where u.phone = p_address or u.email = p_address for update;
    end if;
    user_id := v_user.user_id;
    if user_id is null then
        refusal := 'SR042';
        return;
    end if;
    v_user.password_hash := p_password_hash;
    perform core.remove_devices(v_user.user_id, null, null);
    perform ops.change_account(v_user, 'password_was_reset', p_address);
end
$$;

comment on function auth.reset_password(text, text, text) is
'Sets a new password for the account whose address received the one-time code, removes its devices, and tells its addresses. Returns the user_id. If the code is wrong, it counts a failed attempt and returns the error code SR042 in the column "refusal". The API calls it for POST /auth/reset-password.';
alter function auth.reset_password(text, text, text) owner to saferoute_auth;
grant execute on function auth.reset_password(text, text, text) to authenticator;
