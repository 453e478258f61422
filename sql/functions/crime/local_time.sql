create or replace function core.local_time(p_text text, p_time_zone text) returns timestamptz
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Find the time zone marker: any sign or letter after the time of day, except the letters of AM and PM.
    v_mark text := case when strpos(p_text, ':') > 0 then translate(substr(p_text, strpos(p_text, ':')), '0123456789:. APMapm', '') else '' end;
    v_zone text;
    v_moment timestamptz;
begin
    if p_text like '____-__' then
        return (p_text || '-01')::timestamp at time zone p_time_zone;
    elsif v_mark = '' then
        return p_text::timestamp at time zone p_time_zone;
    elsif v_mark in ('+', '-', 'Z', 'z') then
        return p_text::timestamptz;
    end if;
    -- Time zone abbreviations are ambiguous: CST is used for both Chicago and Shanghai. Accept an abbreviation only if
    -- its offset is within an hour of the city's.
    v_zone := substring(p_text from '[^ ]+$');
    v_moment := left(p_text, -length(v_zone))::timestamp at time zone v_zone;
    if v_zone in ('utc', 'gmt') or v_zone like '%/%'
        or v_moment at time zone p_time_zone - left(p_text, -length(v_zone))::timestamp between interval '-1 hour' and interval '1 hour' then
        return v_moment;
    end if;
    return null;
exception
    when invalid_datetime_format or datetime_field_overflow or invalid_time_zone_displacement_value or invalid_parameter_value then
        return null;
end
$$;

comment on function core.local_time(text, text) is
'Parses a time that core.usual_time has normalised. It uses the time zone given in the text, or else p_time_zone. For a date or a month without a time of day, it returns the start of that day or month. Returns null for an invalid time. DateStyle decides whether 3/2/2019 has the day first.';
revoke all on function core.local_time(text, text) from public;
