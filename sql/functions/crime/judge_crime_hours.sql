create or replace function core.judge_crime_hours(p_city core.cities, p_load core.crime_loads, p_is_zone_given boolean) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_column constant text := p_load.header[coalesce(p_load.columns ->> 'time_of_day', p_load.columns ->> 'time')::integer];
    v_found record;
    v_note text;
begin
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
        -- One hour in UTC is two local hours in the course of a year.
        (
            select max(h.crimes)
            from (select sum(c.crimes) as crimes from counts as c group by grouping sets ((c.hour), (c.utc_hour))) as h
        ) as in_one_hour,
        (select sum(j.crimes) from judged as j) as judged,
        (
            select min(p.crimes) from periods as p
            where p.first_hour = 3 or p.first_hour = 6 and (select sum(c.crimes) filter (where c.is_street_violence) > 0.8 * sum(c.crimes) from counts as c)
        ) as at_dawn,
        q.crimes as in_quietest,
        q.first_hour as quietest_from
    into v_found
    from (select p.* from periods as p order by p.crimes, p.first_hour limit 1) as q;

    if v_found.crimes >= 100 and v_found.in_one_hour >= 0.9 * v_found.crimes then
        v_note := format(
            '%s has the same hour on %s of %s rows: they are read as dates, and their hour is not known',
            v_column, v_found.in_one_hour, v_found.crimes
        );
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
    perform core.drop_crime_hours(p_city.time_zone);
    update core.crime_files as f set drops_hours = true, notes = f.notes || v_note
    where f.city_id = p_load.city_id and f.file_digest = p_load.file_digest;
end
$$;

comment on function core.judge_crime_hours(core.cities, core.crime_loads, boolean) is
'Drops the hours of core.crime_candidates, with a note, if nine in ten are the same, or if the quietest time of day is clearly not the early morning. An operator who names the time zone overrules the second check.';
