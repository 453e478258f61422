create or replace function core.free_numbers(p_text text, p_numbers core.possible_code[])
returns core.possible_code[]
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    -- These are links, plus codes, three forms of coordinates, and phone numbers.
    c_other constant text := '(?i)(?:\w://|geo:|\w\.[a-z]{2,}/)\S+|\m[2-9CFGHJMPQRVWX]{4,8}\+[2-9CFGHJMPQRVWX]{2,}'
        '|\m[0-9]{1,3}(?:[.,][0-9]{3,}|\.[0-9]+[,; ]+-?[0-9]{1,3}\.[0-9]{2,}|(?:\.[0-9]+)?°[0-9 .''"′″]*)'
        '|[0-9](?:[ -]?[0-9]){9,}';
    v_others int4multirange;
begin
    if p_numbers = '{}' then
        return p_numbers;
    end if;
    select range_agg(m.span) into v_others from core.matches_in(core.plain_digits(p_text), c_other) as m;
    return array(select n from unnest(p_numbers) as n where n.span && v_others is not true);
end
$$;

comment on function core.free_numbers(text, core.possible_code[]) is
'Returns those possible codes of a text that seem to be no part of a phone number, a position or a link.';
grant execute on function core.free_numbers(text, core.possible_code[]) to saferoute_api, saferoute_tasks;
