create or replace function core.time_of_number(p_text text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_digits text := split_part(p_text, '.', 1);
    v_decimals integer := length(rtrim(split_part(p_text, '.', 2), '0'));
    v_number numeric := p_text;
begin
    return case
        when length(v_digits) = 5 and v_decimals = 0 then to_char(date '1899-12-30' + v_digits::integer, 'YYYY-MM-DD')
        -- Four decimals of a day have a resolution of 9 seconds, so round such values to minutes.
        when length(v_digits) = 5 then to_char(
            timestamp '1899-12-30' + case when v_decimals > 4 then round(v_number * 86400) else round(v_number * 1440) * 60 end * interval '1 second',
            'YYYY-MM-DD HH24:MI:SS'
        )
        when length(v_digits) = 13 and v_digits like '1%' then to_char(timestamp '1970-01-01' + v_number * interval '1 millisecond', 'YYYY-MM-DD HH24:MI:SS.US"Z"')
        when length(v_digits) = 10 and v_digits like '1%' then to_char(timestamp '1970-01-01' + v_number * interval '1 second', 'YYYY-MM-DD HH24:MI:SS.US"Z"')
        when v_decimals > 0 then null
        when length(v_digits) = 8 then regexp_replace(v_digits, '(....)(..)', '\1-\2-')
        when length(v_digits) = 12 then regexp_replace(v_digits, '(....)(..)(..)(..)', '\1-\2-\3 \4:')
        when length(v_digits) = 14 then regexp_replace(v_digits, '(....)(..)(..)(..)(..)', '\1-\2-\3 \4:\5:')
    end;
end
$$;

comment on function core.time_of_number(text) is
'Converts a number to a time such as 2019-03-05 22:40:00, with a Z if it is in UTC. It accepts Excel serial days (43529.94), seconds or milliseconds since 1970, and the digits of a date (20190305) with or without a time of day. Returns null for other numbers.';
