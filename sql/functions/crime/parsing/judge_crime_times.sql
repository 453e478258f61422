create or replace function core.judge_crime_times(p_city core.cities, p_load core.crime_loads, p_is_zone_given boolean) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_column constant text := p_load.header[coalesce(p_load.columns ->> 'time_of_day', p_load.columns ->> 'time')::integer];
    v_found record;
    v_firsts record;
    v_unit text := 'day';
    v_note text;
begin
    -- An hour is useless without its day, because hourly risk depends on the weekday.
    update core.crime_files as f set notes = f.notes || format(
        'The hours in %s are not used for crimes that have only a month: they count for all hours', v_column
    )
    where f.city_id = p_load.city_id and f.file_digest = p_load.file_digest and p_load.columns ? 'time_of_day'
        and exists (select from core.crime_candidates as c where c.action = 'loaded' and c.time_precision = 'month');

    with counts as materialized (
        select
            date_part('hour', c.occurred_at at time zone p_city.time_zone)::integer as hour,
            date_part('hour', c.occurred_at at time zone 'UTC') as utc_hour,
            k.is_street_violence,
            count(*) as crimes
        from core.crime_candidates as c inner join core.crime_categories as k on k.category = c.category
        where c.action = 'loaded' and c.time_precision = 'exact'
        group by 1, 2, 3
    ),

    -- Violence goes on later into the night than other crime, so it is judged only if the file has little else.
    judged as materialized (
        select c.hour, c.crimes, s.is_of_violence
        from counts as c
        cross join (select coalesce(sum(o.crimes) filter (where not o.is_street_violence), 0) < 400 from counts as o) as s (is_of_violence)
        where s.is_of_violence or not c.is_street_violence
    ),

    periods as materialized (
        select s.first_hour, coalesce((select sum(j.crimes) from judged as j where (j.hour - s.first_hour + 24) % 24 < 4), 0) as crimes
        from generate_series(0, 23) as s (first_hour)
    )

    select
        (select sum(c.crimes) from counts as c) as crimes,
        -- One hour in UTC is two local hours in the course of a year. Three hours may be the starts of police shifts.
        greatest(
            (select sum(h.crimes) from (select sum(c.crimes) as crimes from counts as c group by c.hour order by 1 desc limit 3) as h),
            (select sum(h.crimes) from (select sum(c.crimes) as crimes from counts as c group by c.utc_hour order by 1 desc limit 3) as h)
        ) as in_few_hours,
        (
            select array_agg(distinct c.hour) = array(select generate_series(1, 12))
                or array_agg(distinct c.utc_hour) = array(select generate_series(1, 12)::float8)
            from counts as c
        ) as lacks_pm,
        (select sum(j.crimes) from judged as j) as judged,
        (
            select min(p.crimes) from periods as p
            where p.first_hour = 3 or p.first_hour = 6 and (select sum(c.crimes) filter (where c.is_street_violence) > 0.8 * sum(c.crimes) from counts as c)
        ) as at_dawn,
        q.crimes as in_quietest,
        q.first_hour as quietest_from
    into v_found
    from (select p.* from periods as p order by p.crimes, p.first_hour limit 1) as q;

    select count(distinct d.day) as days, bool_and(date_part('doy', d.day) = 1) as of_years into v_firsts
    from core.crime_candidates as c cross join lateral (select c.occurred_at at time zone p_city.time_zone) as d (day)
    where c.action = 'loaded' and v_found.crimes is null
    having count(*) >= 100 and bool_and(c.time_precision = 'day' and date_part('day', d.day) = 1);

    if v_firsts.of_years then
        v_note := 'Every date is 1 January. If the file gives only years, do not import it, because all its crimes count for that day';
    elsif v_firsts.days > 1 then
        v_unit := 'month';
        v_note := 'Every date is the first of a month: they are read as months';
    elsif v_found.crimes >= 100 and v_found.lacks_pm then
        v_note := format('The hours in %s are not used, because they run from 1 to 12 without AM or PM. Export the file again with 24 hours', v_column);
    elsif v_found.crimes >= 100 and v_found.in_few_hours >= 0.9 * v_found.crimes then
        v_note := format(
            '%s has at most three different hours on %s of %s rows: they are read as dates, and their hour is not known',
            v_column, v_found.in_few_hours, v_found.crimes
        );
    -- Hours look shifted if over a tenth of the crimes lie between 3:00 and 7:00, and 1.5 times as many as in the
    -- quietest four hours.
    -- The margin of 30 keeps chance in a small file from raising a doubt.
    elsif not p_is_zone_given and v_found.at_dawn > greatest(0.1 * v_found.judged, 30 + 1.5 * v_found.in_quietest) then
        v_note := format(
            'The hours in %s are doubtful, so they are not used: crimes are rarest from %s:00 to %s:00, and not in the early morning. '
            'If they are local times, add --time-zone %s. If they are in UTC, add --time-zone UTC',
            v_column, v_found.quietest_from, (v_found.quietest_from + 4) % 24, p_city.time_zone
        );
    else
        return;
    end if;
    perform core.coarsen_crime_times(v_unit, p_city.time_zone);
    update core.crime_files as f set time_unit = v_unit, notes = f.notes || v_note
    where f.city_id = p_load.city_id and f.file_digest = p_load.file_digest;
end
$$;

comment on function core.judge_crime_times(core.cities, core.crime_loads, boolean) is
'Drops the hours of core.crime_candidates, with a note, if nine in ten lie in three hours, if they lack AM and PM, or if the quietest time of day is clearly not the early morning. An operator who names the time zone overrules the last check. Drops the days if each is the first of a month.';
