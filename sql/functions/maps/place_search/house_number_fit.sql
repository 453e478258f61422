create or replace function core.house_number_fit(p_mapped text, p_typed text, p_number_words text[], p_numbering text)
returns float8
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_mapped text := p_mapped;
    v_typed text := p_typed;
    v_parts text[];
begin
    if v_mapped <> v_typed then
        v_mapped := core.plain_house_number(p_mapped);
        v_typed := core.plain_house_number(p_typed);
    end if;
    if v_mapped = v_typed then
        return 1;
    end if;
    -- The map's number may go on where the typed one seemed to end, as "14 B 2" does.
    for v_size in 2..least(4, cardinality(p_number_words)) loop
        if length(v_mapped) > length(v_typed)
            and v_mapped = core.plain_house_number(array_to_string(p_number_words[:v_size], ' ')) then
            return v_size;
        end if;
    end loop;
    if p_numbering = 'second' and p_mapped like '%/%' then
        v_parts := string_to_array(v_mapped, ' ');
        return case
            when v_typed in (v_parts[2], v_parts[2] || ' ' || v_parts[1]) then 0.9
            when v_typed = v_parts[1] then 0.75
            else 0.7
        end;
    end if;
    if not p_mapped like any('{%-%,%–%}') then
        return 0.7;
    end if;
    return (
        select case when count(*) > 1 and bool_or(h.number::text = v_typed) then 0.8 else 0.7 end
        from core.house_numbers(p_mapped, p_numbering) as h
    );
end
$$;

comment on function core.house_number_fit(text, text, text[], text) is
'Returns how well a house number of the map fits the typed one: 1 or more if it is the same, 0.9 for the second of '
'two numbers, 0.8 within a range, 0.75 for the first of two numbers, and 0.7 for another house with these digits.';
grant execute on function core.house_number_fit(text, text, text[], text) to saferoute_api;
