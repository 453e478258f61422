create or replace function core.cover_crimes(p_city core.cities, p_given geometry, p_time_zone text) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_moved constant jsonb := (
        select coalesce(jsonb_object_agg(core.publishers_id(c.source_id), true), '{}') from core.crime_candidates as c where c.reason = 'superseded'
    );
begin
    insert into core.crime_coverage as v (source, city_id, area, area_method, covered_period, crimes_since_area)
    select
        f.source,
        p_city.city_id,
        coalesce(p_given, case
            when o.area_method = 'given' or k.keeps_area then o.area
            else core.narrowed_coverage(p_city, f.source, st_union(array[o.area, core.reporting_area(f.source, p_city.utm_srid)]))
        end),
        case when p_given is null then coalesce(o.area_method, 'hull') else 'given' end,
        core.join_periods(f.periods, p_time_zone),
        case
            when k.keeps_area then o.crimes_since_area + (select count(*) from core.crime_candidates as c where c.source = f.source and c.action = 'loaded')
            else 0
        end
    from (
        select m.source, range_agg(tstzrange(m.since at time zone p_time_zone, m.until at time zone p_time_zone)) as periods
        from (
            select d.*, sum(d.rows * d.rows) over (partition by d.source) / sum(d.rows) over (partition by d.source) as usual_rows
            from (
                select
                    c.source,
                    date_trunc('month', c.day) as month,
                    min(c.day) as since,
                    max(c.day + case c.time_precision when 'month' then interval '1 month' else interval '1 day' end) as until,
                    sum(c.rows) as rows,
                    bool_and(c.are_moved) as are_moved
                from (
                    select
                        n.source, date_trunc('day', n.published_at at time zone p_time_zone) as day, n.time_precision, count(*) as rows,
                        bool_and(v_moved ? core.publishers_id(n.source_id)) as are_moved
                    from core.crime_candidates as n
                    where n.action in ('loaded', 'replaced', 'unchanged')
                    group by 1, 2, 3
                ) as c
                group by 1, 2
            ) as d
        ) as m
        -- Ignore months with under 1 % of the rows of a typical month, because those rows are probably misdated.
        where m.rows >= m.usual_rows / 100
            -- A file of late reports has no typical month, so also compare a nearly whole month with the last covered one.
            and not (m.until - m.since > interval '20 days' and exists (
                select from core.crime_key as k
                inner join core.crime_coverage as e on e.source = k.source and e.city_id = p_city.city_id
                where k.source = m.source and k.published_at >= upper(e.covered_period) - interval '31 days' and k.published_at < upper(e.covered_period)
                offset 100 * m.rows
            ))
            -- Corrected dates do not show that their new month is published, unless they are a tenth of all crimes.
            and not (m.are_moved and exists (
                select from core.crime_key as k where k.source = m.source offset 10 * (select count(*) from jsonb_object_keys(v_moved))
            ))
        group by m.source
    ) as f
    left join core.crime_coverage as o on o.source = f.source and o.city_id = p_city.city_id
    cross join lateral core.keeps_covered_area(o) as k (keeps_area)
    on conflict (source, city_id) do update set
        area = excluded.area,
        area_method = excluded.area_method,
        crimes_since_area = excluded.crimes_since_area,
        covered_period = core.join_periods(v.covered_period + excluded.covered_period, p_time_zone)
        -- Skip the update if the coverage would not change. Ignore a difference of less than about 100 square metres
        -- (1e-8 square degrees), which comes from rounding errors in the union of the areas.
        where not v.covered_period @> excluded.covered_period
            or v.crimes_since_area <> excluded.crimes_since_area
            or (excluded.area_method = 'given' and not st_orderingequals(v.area, excluded.area))
            or (v.area_method = 'hull' and st_area(st_symdifference(excluded.area, v.area)) > 1e-8);
end
$$;

comment on function core.cover_crimes(core.cities, geometry, text) is
'Adds the area and the months of the imported file to the recorded coverage of its crime sources. The area is p_given, which the operator supplied, or else the hull of the file''s crimes (see core.reporting_area and core.narrowed_coverage). An area that the operator supplied is kept until they supply a different area.';
