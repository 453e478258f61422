create or replace function core.account_after_undo(p_notice core.access_notices) returns core.users
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_user core.users;
    v_earlier record;
begin
    select u.* into v_user from core.users as u where u.user_id = p_notice.user_id;
    if not found then
        perform core.fail('SR240');
    end if;
    select max(a.address) filter (where a.address not like '%@%') as phone, max(a.address) filter (where a.address like '%@%') as email
    into v_earlier
    from unnest(array[p_notice.earlier_phone, p_notice.earlier_email]) as a (address)
    where not exists (select from core.users as o where o.user_id <> v_user.user_id and (o.phone = a.address or o.email = a.address))
        -- A link about a password keeps the second address only if it has not been removed since. The main address's link
        -- also drops one that was added in the week before, because the same intruder has probably added it.
        and (p_notice.event not like 'password%' or a.address in (p_notice.main_address, p_notice.address)
            or a.address in (v_user.phone, v_user.email) and p_notice.happened_at - interval '7 days'
                > case when a.address like '%@%' then p_notice.earlier_email_at else p_notice.earlier_phone_at end);
    if (p_notice.address in (v_earlier.phone, v_earlier.email)) is not true then
        perform core.fail('SR043', 'Another account now uses the address to which this link was sent. Delete that account, and try again.');
    end if;
    v_user.phone := v_earlier.phone;
    v_user.phone_verified_at := p_notice.earlier_phone_at;
    v_user.email := v_earlier.email;
    v_user.email_verified_at := p_notice.earlier_email_at;
    return v_user;
end
$$;

comment on function core.account_after_undo(core.access_notices) is
'Returns an account with the addresses that it had before the change of p_notice, except those that another account has taken. Raises SR043 if the notice''s own address is taken.';
grant execute on function core.account_after_undo(core.access_notices) to saferoute_auth;
