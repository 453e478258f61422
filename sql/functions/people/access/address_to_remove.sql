create or replace function core.address_to_remove(p_user_id uuid, p_keep_address text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_addresses constant text [] := array(select a.address from core.account_addresses(p_user_id) as a);
begin
    if p_keep_address is null and cardinality(v_addresses) > 1 then
        perform core.fail('SR018', 'Your account has two addresses. Send the one to keep as phone or email.');
    elsif p_keep_address <> all(v_addresses) and p_keep_address is not null then
        perform core.fail('SR242');
    end if;
    return (select a.address from unnest(v_addresses) as a (address) where a.address <> p_keep_address);
end
$$;

comment on function core.address_to_remove(uuid, text) is
'Returns the address that an account loses if it keeps only p_keep_address, or null if it has no other. Raises SR018 if it has two and none is named, and SR242 if it does not have that address.';
grant execute on function core.address_to_remove(uuid, text) to saferoute_auth;
