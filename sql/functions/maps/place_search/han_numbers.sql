create or replace function core.han_numbers(p_text text, p_before text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_digits constant text := '〇一二三四五六七八九';
    v_pattern constant text := format('[%s零十百千]{1,7}(?=%s)', v_digits, p_before);
    v_text text := p_text;
    v_numeral text;
    v_total integer;
    v_units integer;
begin
    while v_text ~ v_pattern loop
        v_total := 0;
        v_units := 0;
        foreach v_numeral in array string_to_array(replace(substring(v_text from v_pattern), '零', '〇'), null) loop
            if strpos(v_digits, v_numeral) > 0 then
                v_units := 10 * v_units + strpos(v_digits, v_numeral) - 1;
            else
                v_total := v_total + greatest(v_units, 1) * 10 ^ strpos('十百千', v_numeral);
                v_units := 0;
            end if;
        end loop;
        v_text := regexp_replace(v_text, v_pattern, (v_total + v_units)::text);
    end loop;
    return v_text;
end
$$;

comment on function core.han_numbers(text, text) is
'Writes Chinese and Japanese numerals in digits if the regular expression p_before follows them. Elsewhere they '
'stay, because many names contain them.';
grant execute on function core.han_numbers(text, text) to saferoute_api;
