create or replace view analytics.crimes as
select
    c.city_id || to_char(c.local_time, ' YYYY-MM-DD HH24:MI:SS.US ') || c.nth as id,
    c.city,
    c.month,
    c.occurred_at,
    c.local_time,
    c.time_precision,
    c.category,
    k.offence_class,
    c.geom
from core.analysts_crimes as c
left join core.crime_categories as k on c.category = k.category
where (select analytics.warn_of_limits());
comment on view analytics.crimes is 'Each police-reported crime, exactly as precise as crimes_near shows it to everybody. Hidden crimes, people''s own reports, and crimes more than 5 km from a city''s streets are left out. The other views give the same totals, except that crimes_by_cell_month and crimes_by_class_month add the hidden crimes that anonymity allows. A place or time without data has no rows, so every query brings a warning that says what is covered. Filters and joins on city, geom, geom::geography, occurred_at, local_time and month use indexes.';
comment on column analytics.crimes.id is 'A unique key made of city, local time and a number. It may change when crimes are imported.';
comment on column analytics.crimes.city is 'The city of the place: the smallest whose map (a rectangle) includes it, or else the smallest within 5 km.';
comment on column analytics.crimes.month is 'First day of the month, in the city''s time zone.';
comment on column analytics.crimes.occurred_at is 'When the crime happened, or the start of its day or month.';
comment on column analytics.crimes.local_time is 'The same moment on the city''s clocks.';
comment on column analytics.crimes.time_precision is 'One of exact, day and month. Count by hour only the exact ones.';
comment on column analytics.crimes.category is 'The kind of crime, named alike for all publishers.';
comment on column analytics.crimes.offence_class is 'One of violence, robbery, property, vehicle, disorder and other.';
comment on column analytics.crimes.geom is 'The position, EPSG:4326. For some categories it is on a grid of 100 m or 1 km.';

create or replace view analytics.areas as
select
    a.area_id as id,
    c.name as city,
    a.layer,
    a.name as area,
    a.geom
from core.areas as a
inner join core.cities as c on a.city_id = c.city_id;
comment on view analytics.areas is 'The wards, districts and other areas that an operator has loaded with `saferoute import areas`.';
comment on column analytics.areas.id is 'A unique key. It changes when the layer is imported again.';
comment on column analytics.areas.city is 'The imported city.';
comment on column analytics.areas.layer is 'The set to which the area belongs, such as wards.';
comment on column analytics.areas.area is 'The name of the area.';
comment on column analytics.areas.geom is 'The area, EPSG:4326.';

create or replace view analytics.crimes_by_area_month as
select
    format('%s %s %s', a.id, m.month, n.category) as id,
    a.city,
    a.layer,
    a.area,
    m.month,
    n.category,
    case when w.why_empty is null then n.crimes end as crimes,
    m.covered_share,
    m.covered_days,
    m.sources,
    w.why_empty,
    a.geom
from analytics.areas as a
inner join core.crime_spans as s on a.city = s.city
cross join
    lateral (
        select
            k.month,
            k.covered_share,
            k.covered_days,
            k.sources,
            k.shown,
            k.hidden
        from analytics.area_months(a.id) as k
        union all
        -- This branch has no rows. It only warns, and GROUP BY makes it run once instead of once for each area.
        select
            c.month,
            null::real as covered_share,
            null::integer as covered_days,
            null::integer as sources,
            null::text[] as shown,
            null::text[] as hidden
        from analytics.calendar() as c
        where not c.may_have_crimes and analytics.check_month(c.may_have_crimes)
        group by c.month
    ) as m
cross join lateral analytics.area_counts(a.id, m.month, m.covered_share >= 0.1) as n
cross join
    lateral (
        select
            case
                when n.crimes > 0 then null
                when m.covered_share < 0.1 then 'No source covers this area in this month.'
                when n.category = any(m.hidden) then 'This category is hidden.'
                when n.category <> all(m.shown) then 'No source here publishes this category.'
            end
    ) as w (why_empty)
where m.month between s.first_month and s.last_month or analytics.check_month(n.crimes is not null);
comment on view analytics.crimes_by_area_month is 'The rows of the view crimes, counted by area, month and category. Areas that divide a city add up to its total there, because both views withhold hidden crimes for anonymity. It has a row for every month from the first of the city''s data to the last, and for crimes outside those months. A query for other months brings a warning. A zero means that nothing was reported, and null that there are no data. Filters on city, layer, area and month read only those crimes.';
comment on column analytics.crimes_by_area_month.id is 'A unique key made of area, month and category.';
comment on column analytics.crimes_by_area_month.city is 'The city of the layer. An area is counted whole, even if it reaches into another imported city.';
comment on column analytics.crimes_by_area_month.layer is 'The set to which the area belongs. Do not add up different layers.';
comment on column analytics.crimes_by_area_month.area is 'The name of the area.';
comment on column analytics.crimes_by_area_month.month is 'First day of the month, in the city''s time zone.';
comment on column analytics.crimes_by_area_month.category is 'The kind of crime, named alike for all publishers.';
comment on column analytics.crimes_by_area_month.crimes is 'The number of crimes; null if there are no data.';
comment on column analytics.crimes_by_area_month.covered_share is 'The share of the area that a source covers in this month, from 0 to 1. Below 0.1, crimes is null instead of zero.';
comment on column analytics.crimes_by_area_month.covered_days is 'The days of the month that a source covers. The newest month is often incomplete.';
comment on column analytics.crimes_by_area_month.sources is 'The number of sources that cover the area in this month. A further source looks like a rise in crime.';
comment on column analytics.crimes_by_area_month.why_empty is 'The reason why crimes is null; null if it has a value.';
comment on column analytics.crimes_by_area_month.geom is 'The area, EPSG:4326.';

grant select on analytics.crimes, analytics.areas, analytics.crimes_by_area_month to analyst;
