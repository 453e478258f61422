create or replace function core.ascii_digits(p_text text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- The zero of each script in Unicode's basic plane, from Arabic to full-width Latin. The other digits follow it.
    v_zeros constant text := U&'\0660\06f0\07c0\0966\09e6\0a66\0ae6\0b66\0be6\0c66\0ce6\0d66\0de6\0e50\0ed0\0f20'
        '\1040\1090\17e0\1810\1946\19d0\1a80\1a90\1b50\1bb0\1c40\1c50\a620\a8d0\a900\a9d0\a9f0\aa50\abf0\ff10';
    v_text text := p_text;
    v_character text;
    v_code integer;
    v_digit integer;
begin
    if octet_length(p_text) = length(p_text) then
        return p_text;
    end if;
    foreach v_character in array string_to_array(p_text, null) loop
        v_code := ascii(v_character);
        continue when v_code < ascii(v_zeros);
        -- A zero's code ends in hexadecimal 0, or in 6 in the scripts of India.
        foreach v_digit in array array[v_code % 16, v_code % 16 - 6] loop
            if v_digit between 0 and 9 and strpos(v_zeros, chr(v_code - v_digit)) > 0 then
                v_text := replace(v_text, v_character, v_digit::text);
            end if;
        end loop;
    end loop;
    return v_text;
end
$$;

comment on function core.ascii_digits(text) is
'Replaces the decimal digits of other scripts, such as Arabic, Bengali and Thai, with 0 to 9.';
grant execute on function core.ascii_digits(text) to saferoute_api;
