create or replace function core.parse_crimes(
    p_city core.cities, p_load core.crime_loads, p_file core.crime_files, p_tolerates_bad_times boolean
) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
declare
    v_has_months boolean := core.has_months(p_load);
    v_ignores_offsets boolean := p_load.columns ? 'local_time'; -- See core.judge_offsets.
    v_is_degrees boolean := (select r.proj4text like '%+proj=longlat%' from public.spatial_ref_sys as r where r.srid = p_load.srid);
    v_x_thousands text := case when not v_is_degrees then core.thousands_marks(p_city, p_load, 'lon') end;
    v_y_thousands text := case when not v_is_degrees then core.thousands_marks(p_city, p_load, 'lat') end;
begin
    insert into core.crime_candidates (
        line_number, source, source_id, published_at, occurred_at, time_precision, category,
        published_category, geom, cell, area, action, reason
    )
    -- With NOT MATERIALIZED, the category subquery at the end computes only published_category.
    with written as not materialized (
        select
            s.line_number,
            md5(s.fields::text) as digest,
            cardinality(s.fields) = cardinality(p_load.header) as is_whole,
            nullif(core.trim_field(s.fields[c.id]), '') as id,
            case
                when c.month is null then core.trim_field(s.fields[c.time])
                else core.joined_date(core.trim_field(s.fields[c.time]), core.trim_field(s.fields[c.month]), core.trim_field(s.fields[c.day]))
            end as started,
            case
                when c.time_of_day is not null
                    then coalesce(core.joined_clock(core.trim_field(s.fields[c.time_of_day]), core.trim_field(s.fields[c.minute])), '')
            end as time_of_day,
            case when s.fields[c.time_of_day] !~ '\d' then core.shift_hours(core.trim_field(s.fields[c.time_of_day])) end as shift,
            core.trim_field(s.fields[c.reported]) as reported,
            core.trim_field(s.fields[c.lon]) as x,
            core.trim_field(s.fields[c.lat]) as y,
            c.lon = c.lat as is_one_field,
            coalesce(replace(replace(core.trim_field(s.fields[c.category]), E'\u00a0', ' '), E'\u202f', ' '), '') as published_category,
            nullif(core.trim_field(s.fields[c.area]), '') as area,
            btrim(regexp_replace(
                regexp_replace(lower(s.fields[c.force]), '\m(police service( of)?|police|constabulary)\M', '', 'g'),
                '[^[:alnum:]]+', '-', 'g'
            ), '-') as force
        from core.crime_staging as s
        cross join jsonb_to_record(p_load.columns) as c (
            id integer, "time" integer, month integer, day integer, time_of_day integer, minute integer,
            reported integer, lon integer, lat integer, category integer, area integer, force integer
        )
        offset 0
    ),
    -- OFFSET 0 stops the planner from inlining these expressions, which would parse the text again for each use of a
    -- column.
    placed as (
        select
            w.line_number, w.digest, w.is_whole, w.id, w.shift, w.published_category, w.area, w.force,
            u.occurred,
            d.is_date,
            case
                when d.is_date
                    then core.start_of_date(case when w.time_of_day is null then u.occurred else substring(u.occurred from '^[^ T]+') end, p_load.time_zone)
                when p_tolerates_bad_times then core.local_time(u.occurred, p_load.time_zone)
                else core.cast_time(u.occurred, p_load.time_zone)
            end as started_at,
            case
                when p_tolerates_bad_times then core.local_time(u.reported, p_load.time_zone)
                else core.cast_time(u.reported, p_load.time_zone)
            end as reported_at,
            case
                when w.is_one_field then core.place_in(w.x, p_load.srid, v_is_degrees, p_city.walkable_bounds)
                -- Build the point directly in the usual case, because core.lon_lat has an exception handler and is
                -- slow.
                when p_load.srid = 4326 and abs(u.easting) <= 180 and abs(u.northing) <= 90 then st_point(u.easting, u.northing, 4326)
                else core.lon_lat(u.easting, u.northing, p_load.srid)
            end as geom
        from written as w
        cross join lateral (
            select
                case when v_ignores_offsets then core.without_offset(w.started) else w.started end as started,
                case when v_ignores_offsets then core.without_offset(w.reported) else w.reported end as reported
        ) as t
        cross join lateral (
            select case
                when v_has_months then core.written_month(w.started)
                when w.time_of_day is not null then core.at_time_of_day(
                    core.usual_time(t.started),
                    case when w.shift is null then w.time_of_day else core.clock_in_shift(w.shift, concat(w.started, w.x, w.y, w.published_category)) end,
                    p_file.has_hours, p_load.time_zone
                )
                else core.usual_time(t.started)
            end as occurred,
            core.usual_time(t.reported) as reported,
            case when not w.is_one_field then core.coordinate(w.x, v_is_degrees, v_x_thousands) end as easting,
            case when not w.is_one_field then core.coordinate(w.y, v_is_degrees, v_y_thousands) end as northing
            offset 0
        ) as u
        cross join lateral (
            select case
                when p_file.empty_clocks <> '{}' then coalesce(coalesce(w.time_of_day, core.clock_of(w.started)) = any(p_file.empty_clocks), false)
                else false
            end as is_date
            offset 0
        ) as d
        offset 0
    ),
    timed as (
        select
            p.*,
            coalesce(p.reported_at, p.started_at) as published_at,
            -- Distrust a crime's start time if it is later than the time of its report. Make an exception if the report
            -- is at midnight of the same day, because midnight means that only the date of the report is known. In
            -- Washington's data, 188 of the 281 rows that start after their report were reported on the same day, and
            -- all but four of those were homicides.
            p.started_at is not null and (
                p.reported_at is null or p.started_at <= p.reported_at
                or (
                    p.reported_at = date_trunc('day', p.reported_at, p_load.time_zone)
                    and p.started_at < p.reported_at + interval '24 hours'
                )
            ) as is_start_known
        from placed as p
    ),
    judged as (
        select
            t.*,
            case when length(t.id) <= 100 then t.id else t.digest end as publishers_id,
            date_trunc('month', t.published_at at time zone p_load.time_zone) as month,
            -- Without a usable start time, use only the date of the report, because its hour says nothing about the
            -- hour of the crime.
            case when t.is_start_known then t.started_at else date_trunc('day', t.reported_at, p_load.time_zone) end as occurred_at,
            case
                when not t.is_start_known then 'day'
                when (t.is_date or t.shift is not null) and core.time_precision(t.occurred) = 'exact' then 'day'
                else core.time_precision(t.occurred)
            end as time_precision,
            case
                when not t.is_whole then 'fields'
                when t.published_at is null or least(t.started_at, t.published_at) < '1800-01-01' then 'time'
                -- Reject future times. A crime's weight decays with its age relative to the newest crime, so one future
                -- row would make all others count less.
                when greatest(case when t.is_start_known then t.started_at end, t.published_at) > p_load.loaded_at + interval '1 day' then 'future'
                when t.geom is null then 'position'
                when not t.geom && p_city.walkable_bounds
                    and not st_dwithin(t.geom::geography, p_city.walkable_bounds::geography, 300000) then 'outside'
            end as reason
        from timed as t
        offset 0
    )
    select
        j.line_number,
        p_load.publisher || coalesce('/' || nullif(j.force, ''), ''),
        j.publishers_id || '@' || to_char(j.month, 'YYYY-MM') || '#' || row_number() over (
            -- Use the "C" collation because it sorts faster. Any collation groups equal ids correctly.
            partition by j.publishers_id collate "C", j.month, j.force, j.reason order by j.digest, j.line_number
        ),
        j.published_at,
        j.occurred_at,
        j.time_precision,
        coalesce(n.category, 'other'),
        j.published_category,
        j.geom,
        st_geohash(j.geom, 5),
        j.area,
        case when j.reason is null then 'loaded' else 'rejected' end,
        j.reason
    from judged as j
    left join core.crime_categories_of(array(select distinct d.published_category from written as d)) as n
        on n.published_category = j.published_category;
end
$$;

comment on function core.parse_crimes(core.cities, core.crime_loads, core.crime_files, boolean) is
'Parses every row of core.crime_staging into core.crime_candidates, for core.read_crimes. An impossible time such as 30 February raises an error, unless p_tolerates_bad_times is true: the time then counts as missing. DateStyle must match the file''s order of day and month.';
