create or replace function core.number_in_name(p_words text[], p_at integer, p_plain_name text) returns real
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_name constant text[] := array_remove(string_to_array(p_plain_name, ' '), 'no');
    v_number constant text := p_words[p_at];
begin
    for v_at in 1..cardinality(v_name) loop
        continue when not starts_with(v_name[v_at], v_number);
        -- Compare only the first letters of the neighbouring words, which may be abbreviated.
        if ascii(v_name[v_at - 1]) = ascii(p_words[p_at - 1])
            or ascii(v_name[v_at + 1]) = ascii(p_words[p_at + 1]) then
            return 1;
        end if;
    end loop;
    return case when cardinality(array_positions(p_words, v_number)) > 1 then 0 else 0.5 end;
end
$$;

comment on function core.number_in_name(text[], integer, text) is
'Returns how surely, from 0 to 1, the number at p_at of a query means the same number in the name of a street, and '
'not a house. This tells "3 Avenue 5" from "5 Avenue 3", and finds the house in "5 Avenue 5".';
grant execute on function core.number_in_name(text[], integer, text) to saferoute_api;
