create or replace function core.closure_time(p_text text, p_time_of_day text, p_time_zone text)
returns table (moment timestamptz, midnight_of date, has_clock boolean, is_readable boolean)
language plpgsql stable parallel unsafe security invoker rows 1
set search_path = core, public, pg_temp
as $$
declare
    v_clock constant text := core.trim_field(p_time_of_day);
    -- Some registers repeat the date in the column of times.
    v_has_date constant boolean := coalesce(core.usual_time(v_clock) ~ '^20\d\d-.*:', false);
    v_written constant text := case when v_has_date then v_clock else core.trim_field(p_text) end;
    v_text text;
    v_as_written timestamp;
    v_local timestamp;
begin
    if coalesce(v_written, '') ~* '^(|-|0|null|n/?a|none|unknown|tb[acd]|ongoing|(until )?further notice)$' then
        return query select null::timestamptz, null::date, false, true;
        return;
    end if;
    -- ArcGIS writes years such as 1900 and 9999 in milliseconds too, which no crime's time needs.
    v_text := case
        when v_written ~ '^(-\d{1,14}|9\d{11}|\d{13}|\d{15})$'
            then to_char(timestamp 'epoch' + v_written::bigint * interval '1 ms', 'YYYY-MM-DD HH24:MI:SS"Z"')
        else core.usual_time(v_written)
    end;
    if v_clock <> '' and not v_has_date then
        v_text := core.at_time_of_day(v_text, v_clock, true, p_time_zone);
    end if;
    moment := case when v_text !~ '^\d{4}-\d\d$' then core.local_time(v_text, p_time_zone) end;
    is_readable := moment is not null;
    -- Registers write years such as 1900 and 9999 for "unknown".
    if moment < '2000-01-02 00:00+00' or moment >= '2099-12-31 00:00+00' then
        moment := null;
    end if;
    v_local := moment at time zone p_time_zone;
    v_as_written := core.local_time(core.without_offset(v_text), 'UTC') at time zone 'UTC';
    midnight_of := case
        when moment is null then null
        when v_local::time = '00:00' then v_local::date
        when v_as_written::time = '00:00' then v_as_written::date
    end;
    has_clock := strpos(v_text, ':') > 0 and (v_clock = '' and midnight_of is not null) is not true;
    return next;
end
$$;

comment on function core.closure_time(text, text, text) is
'Reads the start or the end of a closure, in any form that a crime''s time may have. A time without a zone is in '
'p_time_zone. `moment` is null for an empty text, and outside the years 2000 to 2099. `midnight_of` is the date if the '
'text is one, or is a midnight as it is written or in the city. p_time_of_day is null unless the file has a '
'column for it.';
