create or replace function core.closure_periods(p_features jsonb, p_time_zone text)
returns table (
    nth bigint, starts_at timestamptz, ends_at timestamptz, closed_hours text, has_midnights boolean, fault text
)
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
with given as materialized (
    select
        f.ordinality as nth,
        f.starts_at,
        f.start_time,
        f.ends_at,
        f.end_time,
        nullif(core.trim_field(f.closed_hours), '') as written_hours,
        core.usual_hours(f.closed_hours) as hours
    from
        rows from (
            jsonb_to_recordset(p_features) as (
                starts_at text, start_time text, ends_at text, end_time text, closed_hours text
            )
        ) with ordinality as f
),

times as materialized (
    select
        g.nth,
        w.is_end,
        concat_ws(' ', w.written, w.time_of_day) as written,
        t.moment,
        t.midnight_of,
        t.has_clock,
        t.is_readable
    from given as g
    cross join lateral (values (false, g.starts_at, g.start_time), (true, g.ends_at, g.end_time))
        as w (is_end, written, time_of_day)
    cross join lateral core.closure_time(w.written, w.time_of_day, p_time_zone) as t
),

-- A GIS stores a date as its midnight. But beside real times, one or two midnights are real too.
sides as (
    select
        is_end,
        count(moment) = count(midnight_of)
        and (count(distinct moment) > 2 or bool_and(count(moment) = count(midnight_of)) over ()) as has_dates
    from times
    group by is_end
),

bounds as (
    select
        t.nth,
        t.is_end,
        d.is_date and t.has_clock and t.moment is not null as is_midnight,
        case when not t.is_readable then t.written end as unreadable,
        case
            when d.is_date then (t.midnight_of + core.bound_of_day(g.hours, t.is_end)) at time zone p_time_zone
            else t.moment
        end as moment
    from times as t
    inner join sides as s on t.is_end = s.is_end
    inner join given as g on t.nth = g.nth
    cross join lateral (select s.has_dates or not t.has_clock as is_date) as d
),

periods as (
    select
        nth,
        min(moment) filter (where not is_end) as starts_at,
        min(moment) filter (where is_end) as ends_at,
        bool_or(is_midnight) as has_midnights,
        min(unreadable) as unreadable
    from bounds
    group by nth
)

select
    p.nth,
    p.starts_at,
    p.ends_at,
    nullif(g.hours, '24/7') as closed_hours,
    p.has_midnights,
    case
        when p.unreadable is not null
            then format('has the time %L, which must be written as 2027-03-05 18:00', left(p.unreadable, 40))
        when g.written_hours is not null and g.hours is null
            then format('has the hours %L, which must be written as 07:00-19:00', left(g.written_hours, 40))
        when p.starts_at >= p.ends_at then 'ends before it starts'
    end as fault
from periods as p
inner join given as g on p.nth = g.nth
$$;

comment on function core.closure_periods(jsonb, text) is
'Returns when each closure of ops.replace_layer applies, or what is wrong with its times. A date includes its whole '
'day, and so do the midnights of a column that has nothing else. DateStyle decides the order of day and month.';
