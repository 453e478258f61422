create or replace function core.possible_codes(p_text text) returns core.possible_code[]
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    -- These are links, plus codes, three forms of coordinates, and phone numbers.
    c_other constant text := '(?i)(?:\w://|geo:|\w\.[a-z]{2,}/)\S+|\m[2-9CFGHJMPQRVWX]{4,8}\+[2-9CFGHJMPQRVWX]{2,}'
        '|\m[0-9]{1,3}(?:[.,][0-9]{3,}|\.[0-9]+[,; ]+-?[0-9]{1,3}\.[0-9]{2,}|(?:\.[0-9]+)?°[0-9 .''"′″]*)'
        '|[0-9](?:[ -]?[0-9]){9,}';
    -- We search this copy, in which each character has the same place as in p_text.
    v_copy constant text := translate(p_text, '०१२३४५६७८९٠١٢٣٤٥٦٧٨٩０１２３４５６７８９', repeat('0123456789', 3));
    v_others int4multirange;
begin
    if (v_copy ~ '[0-9]') is not true then
        return '{}';
    end if;
    select range_agg(m.span) into v_others from core.matches_in(v_copy, c_other) as m;
    return array(
        select (m.span, d.digits, m.span && v_others)::core.possible_code
        from unnest(array['[0-9]+', '[0-9]+(?:[ .,/-][0-9]+)+']) with ordinality as f (pattern, nth)
        cross join core.matches_in(v_copy, f.pattern) as m
        cross join translate(m.found, ' .,/-', '') as d (digits)
        where length(d.digits) between 4 and 8
        order by f.nth, m.nth
    );
end
$$;

comment on function core.possible_codes(text) is
'Returns the numbers of a text that could be codes: first each whole run of digits, wherever it stands, and then the '
'digits in groups, such as "47 11".';
grant execute on function core.possible_codes(text) to saferoute_api, saferoute_tasks;
