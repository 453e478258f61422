create or replace function core.house_numbers(p_tag text) returns table (number integer, house_number text)
language plpgsql immutable strict parallel safe security invoker rows 1
set search_path = core, public, pg_temp
as $$
declare
    v_list constant text := case when p_tag ~ '^[0-9, ]+$' then translate(p_tag, ',', ';') else split_part(p_tag, ',', 1) end;
    v_last integer;
begin
    foreach house_number in array string_to_array(v_list, ';') loop
        house_number := left(btrim(house_number), 20);
        number := substring(house_number from '[0-9]{1,6}')::integer;
        continue when number is null;
        return next;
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

comment on function core.house_numbers(text) is
'Returns the house numbers in an OSM addr:housenumber tag, each with the text to show. For example, "7;9" and "7-9" give 7 and 9, and "2, Floor 3" gives 2.';
