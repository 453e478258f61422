create or replace function core.start_of_date(p_time text, p_time_zone text) returns timestamptz
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_local timestamp;
begin
    -- Read the time as UTC and check whether it is the city's midnight, which east of Greenwich falls on the previous
    -- UTC day. Allow an hour either way, because the publisher may have ignored daylight saving time.
    if p_time ~ ':[03]0' and p_time !~ '[ T](0?0|12):' then
        v_local := core.local_time(p_time, 'UTC') at time zone p_time_zone + interval '1 hour';
        if v_local::time in ('00:00', '01:00', '02:00') then
            return date_trunc('day', v_local) at time zone p_time_zone;
        end if;
    end if;
    return core.local_time(substring(p_time from '^[^ T]+'), p_time_zone);
end
$$;

comment on function core.start_of_date(text, text) is
'Returns local midnight of the date in p_time, a text from core.usual_time. It is for times whose time of day is only a placeholder (see core.empty_clocks). The date is taken as written, unless the time is the city''s midnight expressed in UTC, in which case the local date is used.';
