create or replace function core.without_codes(p_text text, p_from text, p_own_id uuid, p_user_ids uuid[]) returns text
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Links, plus codes, three forms of coordinates, and phone numbers hold no code, so they use up no comparison.
    v_other constant text := '(?i)(?:\w://|geo:|\w\.[a-z]{2,}/)\S+|\w{4,8}\+\w{2,}'
        '|\m[0-9]{1,3}(?:[.,][0-9]{3,}|\.[0-9]+[,; ]+-?[0-9]{1,3}\.[0-9]{2,}|(?:\.[0-9]+)?°[0-9 .''"′″]*)'
        '|[0-9](?:[ -]?[0-9]){9,}';
    -- We search this copy, in which each character has the same place as in p_text.
    v_copy text := translate(p_text, '०१२३४५६७८९٠١٢٣٤٥٦٧٨٩０１２３４５６７８９', repeat('0123456789', 3));
    v_is_bare boolean;
    v_is_own boolean;
    v_form text;
    v_typed text;
    v_digits text;
    v_at integer;
begin
    while v_copy ~ v_other loop
        v_copy := regexp_replace(v_copy, v_other, repeat('%', length(regexp_substr(v_copy, v_other))));
    end loop;
    -- A number that stands alone or beside good news is a code, even if it is mistyped. Any other may be an address.
    v_is_bare := v_copy ~ '[0-9]'
        and exists (select from core.alert_settings as s where s.user_id = any(p_user_ids) and s.code_salt is not null)
        and exists (
            select from unnest('{walker,contact}'::text[]) as s (sender)
            where core.is_good_news(
                core.whole_reply_meaning('ok ' || translate(v_copy, '0123456789?"', ''), s.sender, null)
            )
        );

    foreach v_form in array array['[0-9]+(?:[ .-][0-9]+)+', '[0-9]+'] loop
        v_at := regexp_instr(v_copy, v_form);
        while v_at > 0 loop
            v_typed := regexp_substr(v_copy, v_form, v_at);
            v_digits := translate(v_typed, ' .-', '');
            v_is_own := case when length(v_digits) between 4 and 8 then ops.try_texted_code(p_own_id, v_digits) end;
            if v_is_own is not null and (
                v_is_own or v_is_bare or v_typed ~ '^[0-9]{6}$' and exists (
                    select from core.outbound_messages as m
                    where m.address = any(core.sender_numbers(p_from)) and m.not_after > now()
                        and m.template in ('sign_up', 'reset_password', 'verify')
                )
            ) then
                p_text := overlay(p_text placing '****' from v_at for length(v_typed));
                v_copy := overlay(v_copy placing '****' from v_at for length(v_typed));
                v_typed := '****';
            end if;
            v_at := regexp_instr(v_copy, v_form, v_at + length(v_typed));
        end loop;
    end loop;
    return p_text;
end
$$;

comment on function core.without_codes(text, text, uuid, uuid[]) is
'Returns a text from the number p_from with **** in place of each code. p_own_id is the sender''s locked account, if '
'any, and p_user_ids are the walkers whom the text may concern. A number is compared only with the sender''s own '
'codes, so that a contact cannot find a walker''s code by watching what is hidden.';
grant execute on function core.without_codes(text, text, uuid, uuid[]) to saferoute_tasks;
