create or replace function core.at_time_of_day(p_time text, p_time_of_day text, p_has_hours boolean, p_time_zone text) returns text
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_text text := regexp_replace(regexp_replace(lower(p_time_of_day), '^(\d+)\.0$', '\1'), '^(\d\d?)h(?=\d\d$)', '\1:');
    -- Extract the date. If p_time also has a time of day and a zone, convert it to local time first, because local
    -- midnight written in UTC may fall on another date.
    v_day text := case
        when p_time ~ ':.*([zZ]|[-+][\d:]+)$' and p_time !~ '[ T]00:00' then to_char(core.local_time(p_time, p_time_zone) at time zone p_time_zone, 'YYYY-MM-DD')
        when strpos(p_time, ':') > 0 then rtrim(rtrim(left(p_time, strpos(p_time, ':') - 1), '0123456789'), ' T')
        else p_time
    end;
begin
    -- Return only the date if the hour is a marker for "unknown", such as NULL, S/D or 99. A month gets no hour
    -- either: risk tells weekdays from weekends, and all its crimes would count for the weekday of the first.
    if v_day ~ '^\d{4}-\d\d$' or coalesce(v_text, '') !~ '\d' or v_text ~ '^(-\d+|9{2,4}|99:99(:99)?)$' then
        return v_day;
    elsif v_text ~ '^\d{1,4}$' then
        v_text := case when p_has_hours and length(v_text) <= 2 then v_text || ':00' else regexp_replace(lpad(v_text, 4, '0'), '(..)$', ':\1') end;
    end if;
    -- Accept 22:30 and 10.30 pm, and also 1899-12-30 22:30, which is how databases export a time without a date.
    v_text := coalesce(core.usual_time('2000-01-01 ' || v_text), core.usual_time(v_text));
    return v_day || ' ' || ltrim(substr(v_text, nullif(strpos(v_text, ':'), 0) - 2), ' T');
end
$$;

comment on function core.at_time_of_day(text, text, boolean, text) is
'Combines a date from core.usual_time with a time of day from a separate column of the file. The time may be written as 2230, 930, 0, 22:30 or 10:30 PM. If p_has_hours is true, a plain number such as 22 is an hour. Returns only the date if it is a month or the column marks the hour as unknown, and null if the column cannot be read.';
