create or replace function auth.verify_address(
    p_user_id uuid, p_channel text, p_address text, p_code text
) returns text
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_user core.users;
    -- A main address that comes back within a week keeps its age, or an intruder could demote it by removing and adding it.
    v_verified_at constant timestamptz := coalesce((
        select min(case p_channel when 'sms' then n.earlier_phone_at else n.earlier_email_at end)
        from core.access_notices as n
        where n.user_id = p_user_id and n.address = p_address and n.event = 'address_lost'
    ), clock_timestamp());
begin
    if not core.check_code('verify', p_address, p_user_id, p_code) then
        return 'SR042';
    end if;
    delete from core.codes as c where c.purpose = 'verify' and c.address = p_address;
    select u.* into v_user from core.users as u where u.user_id = p_user_id for update;
    if not found then
        return 'SR048';
    elsif p_address in (v_user.phone, v_user.email) then
        -- Keep the time of the first verification, which decides which address is the main one.
        return null;
    elsif p_channel = 'sms' then
        v_user.phone := p_address;
        v_user.phone_verified_at := v_verified_at;
    else
        perform core.check_email_change(p_user_id, p_address);
        v_user.email := p_address;
        v_user.email_verified_at := v_verified_at;
    end if;
    begin
        perform ops.change_account(v_user, 'new_address');
    exception
        when unique_violation then
            return 'SR043';
    end;
    return null;
end
$$;

comment on function auth.verify_address(uuid, text, text, text) is
'Sets an account''s phone number or e-mail address to the one that received the code, and tells the addresses that it had before. Returns null on success. Otherwise returns SR042 for a wrong code (which counts as a failed attempt), SR043 if another account has the address, or SR048 if the user has no account. The API calls it for POST /auth/verify.';
alter function auth.verify_address(uuid, text, text, text) owner to saferoute_auth;
grant execute on function auth.verify_address(uuid, text, text, text) to authenticator;
