create or replace function core.typed_house_number(p_query text, p_number_words text[], p_other_words text[])
returns text
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_digits constant text := substring(p_number_words[1] from '^[0-9]+');
    v_next constant text := p_number_words[2];
    v_pattern constant text := '((?:\m[a-z]{1,2}-)?([0-9]+)(?![0-9]|st|nd|rd|th|er|丁目)[a-zа-я0-9]*'
        '(?:[-/弄](?:[0-9]+[a-z]?|[a-zа-я]\M))*(?: 1/2| [a-zа-я](?=,|$))?)';
begin
    -- A letter or "bis" before the street's name belongs to the number, unless it may be a point of the compass.
    if v_next = any(p_other_words) and strpos(p_query, v_digits || ' ' || v_next) > 0
        and v_next ~ '^([a-df-mo-rt-vx-z]|bis|ter|quater)$' then
        return v_digits || ' ' || v_next;
    end if;
    return coalesce((
        select m.parts[1]
        from regexp_matches(p_query, v_pattern, 'g') as m (parts)
        where m.parts[2] = v_digits
        order by length(m.parts[1]) desc
        limit 1
    ), p_number_words[1]);
end
$$;

comment on function core.typed_house_number(text, text[], text[]) is
'Returns the whole house number as it was typed, such as "14b", "14 bis", "a-14" or "12/3". The arrays are those of '
'core.ranked_entries.';
grant execute on function core.typed_house_number(text, text[], text[]) to saferoute_api;
