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
        select (r.span, r.digits)::core.possible_code
        from core.digit_runs(v_copy) as r
        where length(r.digits) between 4 and 8
        order by r.nth
    ) || core.digit_groupings(v_copy);
end
$$;

comment on function core.possible_codes(text) is
'Returns the numbers of a text that could be codes: first each whole run of digits, wherever it stands, and then the '
'core.digit_groupings, such as "47 11", which may overlap.';
grant execute on function core.possible_codes(text) to saferoute_api, saferoute_tasks;
