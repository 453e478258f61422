create or replace function core.typed_postcode(p_query text, out typed text, out code text, out rest text, out is_certain boolean)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_lower constant text := lower(normalize(p_query, nfkc));
    -- Drop what people write before a postcode, and the dot in a Brazilian one.
    v_query constant text := regexp_replace(
        case when v_lower like '%.___-%' then regexp_replace(v_lower, '\m([0-9]{2})\.(?=[0-9]{3}-[0-9]{3})', '\1') else v_lower end,
        '\m((cep|plz|cp|zip|pin|post|postal) ?(code)?[:\s]+|(d|de|f|ch|nl|fi)-)(?=[0-9]{4})', '');
    v_words constant text[] := (core.plain_words(v_query))[:12];
    v_pattern text;
begin
    typed := core.postcode_by_form(v_query);
    is_certain := typed is not null;
    if is_certain then
        v_pattern := typed;
        select p.code into code from core.postcodes as p
        where p.code = any(array[core.plain_postcode(typed), substring(typed from '^([a-z][a-z0-9]+?) *[0-9][a-z][a-z0-9]$')])
        order by length(p.code) desc
        limit 1;
    else
        -- Take the last postcode of the map, because a house number may look like one, and usually comes first.
        <<words>>
        for v_last in reverse cardinality(v_words)..1 loop
            for v_first in greatest(v_last - 1, 1)..v_last loop
                code := array_to_string(v_words[v_first:v_last], '');
                continue when length(code) not between 3 and 10 or code !~ '[0-9]';
                perform from core.postcodes as p where p.code = typed_postcode.code;
                continue when not found;
                typed := array_to_string(v_words[v_first:v_last], ' ');
                v_pattern := replace(typed, ' ', '[\s-]*');
                is_certain := length(code) >= 5 and (v_first > 1 or code ~ '[a-z]');
                exit words;
            end loop;
        end loop;
        if typed is null then
            code := null;
            return;
        end if;
    end if;
    rest := core.without_postcode(v_query, typed, v_pattern);
    is_certain := is_certain and rest <> v_query;
end
$$;

comment on function core.typed_postcode(text) is
'Finds the postcode in a query, by its form or because the map has it; typed is null if there is none. code is that postcode in core.postcodes, or else its first part, or null. rest is the query without it. is_certain means that it cannot be a house number or part of a name.';
grant execute on function core.typed_postcode(text) to saferoute_api;
