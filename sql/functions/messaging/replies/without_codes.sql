create or replace function core.without_codes(p_text text, p_from text, p_user_ids uuid[]) returns text
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_text text := translate(p_text, '०१२३४५६७८९٠١٢٣٤٥٦٧٨٩０１２３４５６７８９', repeat('0123456789', 3));
    -- A number that stands alone or beside good news is a code, even if it is mistyped. Any other may be an address.
    v_is_bare constant boolean := v_text ~ '[0-9]{4}'
        and core.is_good_news(core.whole_reply_meaning('ok ' || translate(v_text, '0123456789', ''), 'walker', null));
    v_number record;
    v_user_ids constant uuid[] := array(select distinct u from unnest(p_user_ids) as u);
begin
    for v_number in
        select distinct m.parts[1] as typed, translate(m.parts[1], ' .-', '') as digits
        from unnest(array['[0-9]+', '[0-9](?:[ .-]?[0-9])*']) as f (form)
        -- The groups of a phone number must not use up the comparisons.
        cross join regexp_matches(regexp_replace(v_text, '[0-9]([ -]?[0-9]){9,}', '', 'g'), f.form, 'g') as m (parts)
    loop
        continue when length(v_number.digits) not between 4 and 8;
        if v_is_bare or exists (select from unnest(v_user_ids) as u where ops.may_be_code(u, v_number.digits))
            or v_number.typed ~ '^[0-9]{6}$' and exists (
                select from core.outbound_messages as m
                where m.address = any(core.sender_numbers(p_from)) and m.not_after > now()
                    and m.template in ('sign_up', 'reset_password', 'verify')
            )
        then
            v_text := replace(v_text, v_number.typed, '****');
        end if;
    end loop;
    return v_text;
end
$$;

comment on function core.without_codes(text, text, uuid[]) is
'Returns a text from the number p_from with **** in place of whatever may be a cancel or duress code of these locked '
'walkers, or a one-time code of the sender.';
grant execute on function core.without_codes(text, text, uuid[]) to saferoute_tasks;
