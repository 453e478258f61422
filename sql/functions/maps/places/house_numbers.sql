create or replace function core.house_numbers(p_tag text, p_numbering text default 'plain')
returns table (number integer, house_number text)
language plpgsql immutable strict parallel safe security invoker rows 1
set search_path = core, public, pg_temp
as $$
declare
    v_tag constant text := case
        when octet_length(p_tag) = length(p_tag) then p_tag else translate(core.ascii_digits(p_tag), '،－', ',-')
    end;
    v_list constant text := case
        when v_tag ~ '^([0-9]+ ?[A-Za-z]?[,&+ ]*)+$' then translate(v_tag, ',&+', ';;;') else split_part(v_tag, ',', 1)
    end;
    v_last integer;
begin
    foreach house_number in array string_to_array(v_list, ';') loop
        house_number := left(btrim(house_number), 20);
        number := substring(house_number from '[0-9]{1,6}')::integer;
        continue when number is null;
        return next;
        continue when p_numbering = 'block';
        v_last := substring(house_number from '^[0-9]+ ?[-–] ?([0-9]{1,6})$')::integer;
        -- Expand a range only if it spans at most 12 numbers. A longer span is a single house number, such as 37-80 in
        -- Queens.
        while number < v_last and v_last - number <= 12 loop
            number := number + 2 - (v_last - number) % 2;
            return next;
        end loop;
    end loop;
end
$$;

comment on function core.house_numbers(text, text) is
'Returns the house numbers in an OSM addr:housenumber tag, each with the text to show. For example, "7;9" and "7-9" give 7 and 9, and "2, Floor 3" gives 2. p_numbering is that of core.house_numbering.';
grant execute on function core.house_numbers(text, text) to saferoute_api;
