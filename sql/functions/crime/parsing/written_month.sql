create or replace function core.written_month(p_text text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_time text;
    v_parts text [];
begin
    if p_text ~ '^\d{4}-\d\d$' then
        return p_text;
    end if;
    -- Turn "Jul 18", which is how German Excel writes a month, into "Jul-18".
    v_time := core.usual_time(regexp_replace(p_text, '^(\D+)\s(\d\d)$', '\1-\2'));
    v_parts := string_to_array(translate(split_part(replace(v_time, 'T', ' '), ' ', 1), '/.', '--'), '-');
    return case
        when cardinality(v_parts) = 2 then v_time
        when length(v_parts[1]) = 4 and v_parts[3]::integer = 1 then v_parts[1] || '-' || lpad(v_parts[2], 2, '0')
        -- A spreadsheet saves a month as its first day, so 01/07/2018 and 7/1/2018 both mean July. One of the first two
        -- numbers is therefore 1, and their product is the month in either order.
        when length(v_parts[1]) < 4 and 1 in (v_parts[1]::integer, v_parts[2]::integer)
            then core.full_year(v_parts[3]) || '-' || to_char(v_parts[1]::integer * v_parts[2]::integer, 'FM00')
    end;
end
$$;

comment on function core.written_month(text) is
'Parses a month and returns it as YYYY-MM. It accepts 2018-07, Jul-18, and the date of a month''s first day (with the day or the month first), which is how spreadsheets save a month. Returns null for other days and other texts.';
