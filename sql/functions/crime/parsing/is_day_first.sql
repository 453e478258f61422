create or replace function core.is_day_first(p_column integer, p_today date default current_date) returns boolean
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_found record;
begin
    select
        min(d.line_number) filter (where d.first_part between 13 and 31 and d.second_part between 1 and 12) as day_first,
        min(d.line_number) filter (where d.first_part between 1 and 12 and d.second_part between 13 and 31) as month_first,
        count(*) filter (where d.first_part between 13 and 31 and d.second_part <= 12) as day_first_dates,
        count(*) filter (where d.first_part <= 12 and d.second_part between 13 and 31) as month_first_dates,
        -- Detect dates that begin with a two-digit year, such as 19/03/25. A file has fewer distinct years than days of
        -- the month, so if the last number has more distinct values than the first, the last number is the day.
        count(distinct d.year) filter (where length(d.year) = 2) > count(distinct d.first_part) filter (where length(d.year) = 2)
        and count(distinct d.year) filter (where length(d.year) = 2) >= count(distinct d.second_part) filter (where length(d.year) = 2)
        or 2 * count(*) filter (where d.first_part > 31) > count(*) as has_year_first,
        min(d.written) as example,
        bool_or(u.is_clear and make_date(core.full_year(d.year), d.second_part, d.first_part) > p_today + 1) as day_first_is_future,
        bool_or(u.is_clear and make_date(core.full_year(d.year), d.first_part, d.second_part) > p_today + 1) as month_first_is_future
    into v_found
    from core.short_dates(p_column) as d
    cross join lateral (select greatest(d.first_part, d.second_part) <= 12 and least(d.first_part, d.second_part) > 0 as is_clear) as u;

    if v_found.has_year_first then
        raise exception using errcode = 'invalid_parameter_value', message = format(
            'Cannot read dates such as %s, which seem to begin with a two-digit year: write years with four digits', v_found.example
        );
    -- Follow the majority if a single date contradicts ten or more others. That date is a typing error, and its row is
    -- rejected later.
    elsif least(v_found.day_first_dates, v_found.month_first_dates) = 1 and greatest(v_found.day_first_dates, v_found.month_first_dates) >= 10 then
        return v_found.day_first_dates > v_found.month_first_dates;
    elsif v_found.day_first is not null and v_found.month_first is not null then
        raise exception using errcode = 'invalid_parameter_value', message = (
            select format(
                'The file mixes date formats: the day comes first in %s (line %s), the month in %s (line %s). Add --dates day-first or --dates month-first; rows that do not fit are rejected',
                min(d.written) filter (where d.line_number = v_found.day_first), v_found.day_first,
                min(d.written) filter (where d.line_number = v_found.month_first), v_found.month_first
            )
            from core.short_dates(p_column) as d
        );
    end if;
    return case
        when v_found.day_first is not null then true
        when v_found.month_first is not null then false
        -- If every date could be read either way, rule out the order of day and month that would put a crime in the
        -- future.
        when v_found.day_first_is_future and not v_found.month_first_is_future then false
        when v_found.month_first_is_future and not v_found.day_first_is_future then true
    end;
end
$$;

comment on function core.is_day_first(integer, date) is
'Returns whether dates such as 3/2/2017 in column p_column of the staged file have the day first. It judges by the dates that can be read in only one way, such as 25/2/2017. Returns null if there are no such dates, and raises an error if they contradict each other.';
