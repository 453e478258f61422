create or replace function core.closure_time(p_text text, p_time_zone text, p_is_end boolean) returns timestamptz
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_date constant text := '^\d{4}[-/]\d\d?[-/]\d\d?';
    v_clock constant text := '[T ]\d\d?:\d\d(:\d\d(\.\d+)?)?( ?[AP]M)?';
    v_text constant text := trim(p_text);
    v_time timestamptz;
begin
    if v_text = '' then
        return null;
    elsif v_text ~ (v_date || '$') then
        -- Works that last "until 5 March" include that day.
        v_time := (v_text::date + p_is_end::integer)::timestamp at time zone p_time_zone;
    elsif v_text ~ (v_date || v_clock || '$') then
        v_time := v_text::timestamp at time zone p_time_zone;
    elsif v_text ~ (v_date || v_clock || ' ?(Z|UTC|[-+]\d\d(:?\d\d)?)$') then
        v_time := v_text::timestamptz;
    else
        -- 03/04/2027 is in March for some councils, and in April for others.
        raise invalid_parameter_value using message = format(
            'The time %L must be written as 2027-03-05 or 2027-03-05 18:00', left(v_text, 40));
    end if;
    -- Registers write years such as 1900 and 9999 for "unknown".
    return case when v_time >= '2000-01-01 00:00+00' and v_time < '2100-01-01 00:00+00' then v_time end;
end
$$;

comment on function core.closure_time(text, text, boolean) is
'Reads the start or the end of a closure. A time without a zone is in p_time_zone, and a date is the whole day. '
'Returns null for an empty text, and outside the years 2000 to 2099.';
