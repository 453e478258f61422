create or replace function core.possible_codes(p_text text) returns core.possible_code[]
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    -- We search this copy, in which each character has the same place as in p_text.
    v_copy constant text := core.plain_digits(p_text);
begin
    if (v_copy ~ '[0-9]') is not true then
        return '{}';
    end if;
    return array(
        select (m.span, d.digits)::core.possible_code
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
