create or replace function core.cast_time(p_text text, p_time_zone text) returns timestamptz
language sql stable parallel safe security invoker
-- Do not declare this function STRICT, because PostgreSQL does not inline a strict function whose body is a CASE.
as $$
select case
    when p_text like '____-__' then (p_text || '-01')::timestamp at time zone p_time_zone
    when strpos(p_text, ':') = 0 then p_text::timestamp at time zone p_time_zone
    -- Find the time zone marker: any sign or letter after the time of day, except the letters of AM and PM.
    else case btrim(substr(p_text, strpos(p_text, ':')), '0123456789:. APMapm')
        when '' then p_text::timestamp at time zone p_time_zone
        when '+' then p_text::timestamptz
        when '-' then p_text::timestamptz
        when 'Z' then p_text::timestamptz
        when 'z' then p_text::timestamptz
        else core.time_in_named_zone(p_text, p_time_zone)
    end
end
$$;

comment on function core.cast_time(text, text) is
'Parses a time that core.usual_time has normalised. It uses the time zone given in the text, or else p_time_zone. For a date or a month without a time of day, it returns the start of that day or month. Raises an error for an invalid time. DateStyle decides whether 3/2/2019 has the day first. The function sets no search_path, so that PostgreSQL can inline it.';
