create or replace function core.contact_address(p_channel text, p_address text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_address text;
begin
    if p_channel = 'sms' then
        v_address := core.phone_number(p_address);
        if v_address is null then
            perform core.fail('SR045', 'Write a phone number with + and its country, as +44 20 7946 0018.');
        end if;
    elsif p_channel = 'email' then
        v_address := core.mailbox(p_address);
        if v_address is null then
            perform core.fail('SR045');
        end if;
    else
        perform core.fail('SR018', 'channel must be sms or email.');
    end if;
    return v_address;
end
$$;

comment on function core.contact_address(text, text) is
'Returns a phone number or e-mail address in its stored form, as normalised by core.phone_number or core.mailbox. Raises SR045 if it is malformed. Only the format is checked: whether the address reaches anybody is not known until the invitation is sent.';
grant execute on function core.contact_address(text, text) to saferoute_api;
