create or replace function core.empty_clocks(p_load core.crime_loads, p_has_hours boolean, out clocks text[], out rows_with bigint, out rows_all bigint)
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_time integer := p_load.columns ->> 'time';
    v_time_of_day integer := p_load.columns ->> 'time_of_day';
    v_minute integer := p_load.columns ->> 'minute';
begin
    with written as materialized (
        select w.clock, count(*) as n
        from (
            select case
                when v_time_of_day is null then core.clock_of(f.field)
                else core.joined_clock(f.field, core.trim_field(f.minute))
            end as clock
            from (
                select core.trim_field(s.fields[coalesce(v_time_of_day, v_time)]) as field, s.fields[v_minute] as minute
                from core.crime_staging as s
                offset 0 -- This optimiser fence stops each use of the field from trimming it again.
            ) as f
        ) as w
        group by w.clock
        having w.clock ~ '\d'
    ),
    totals as (
        select
            sum(w.n) as n,
            count(*) as clocks,
            coalesce((select x.n from written as x order by x.n desc offset 3 limit 1), 0) as fourth
        from written as w
    ),
    frequent as (
        select w.clock, w.n, row_number() over (order by w.n desc, w.clock) as nth, d.is_midnight_or_noon, d.in_utc
        from (select x.clock, x.n from written as x order by x.n desc, x.clock limit 4) as w
        cross join lateral (
            select
                bool_or(
                    a.as_time ~ ' (00?|12):00(:00(\.0*)?)?( ?[AaPp][Mm])?( ?([Zz]|[-+].*))?$'
                    or (core.local_time(a.as_time, p_load.time_zone) at time zone p_load.time_zone)::time = '00:00'
                ) as is_midnight_or_noon,
                min((core.local_time(a.as_time, 'UTC') at time zone 'UTC')::time) as in_utc
            -- Test the time on a winter and a summer day, because the UTC time of local midnight changes with daylight
            -- saving time.
            from unnest(array['2019-01-15', '2019-07-15']) as y (day)
            cross join lateral core.at_time_of_day(y.day, w.clock, p_has_hours, p_load.time_zone) as a (as_time)
        ) as d
    ),
    empty as (
        select f.clock, f.n
        from frequent as f cross join totals as t
        where f.is_midnight_or_noon and 2 * (select sum(m.n) from frequent as m where m.is_midnight_or_noon) > t.n
            or f.n >= 0.9 * t.n and f.n >= 100
            -- A time of day is also a placeholder if it is far more frequent than chance allows.
            or t.clocks >= 12 and f.n >= greatest(20, t.n / 20, 4 * t.fourth)
            -- The two most frequent times are also placeholders if they look like midnight in another time zone, with
            -- and without daylight saving time.
            or v_time_of_day is null and f.nth <= 2 and exists (
                select from frequent as m
                where m.nth <= 2
                having sum(m.n) >= greatest(30, 0.9 * t.n)
                    and bool_and(extract(minute from m.in_utc) in (0, 30))
                    and max(m.in_utc) - min(m.in_utc) in ('0 hours', '1 hour', '23 hours')
            )
    )
    select coalesce(array_agg(e.clock order by e.clock), '{}'), sum(e.n), (select t.n from totals as t) into clocks, rows_with, rows_all
    from empty as e;
end
$$;

comment on function core.empty_clocks(core.crime_loads, boolean) is
'Finds the placeholder times of day in the staged crime file. A publisher writes such a time, for example 00:00, when only the date is known. Three cases count as placeholders. The first is midnight or noon, if more than half of the rows have those times. The second is one time, or two times an hour apart, on 90 % of the rows. The third is a time that is on 5 % of the rows and is four times as frequent as the fourth most frequent time. Also returns how many rows have a placeholder, and how many have any time of day.';
