-- These views count people inside functions. If a view did the counting itself, EXPLAIN ANALYZE would show an analyst
-- how many rows each step reads, and so reveal the exact numbers.
create or replace view analytics.walks_by_cell as
select
    format('%s %s %s', m.month, w.cell, w.week_part) as id,
    m.month,
    c.name as city,
    w.cell,
    w.week_part,
    w.people,
    case
        when w.people is null
            then format('fewer than %s people, or nobody', (select 2 * analytics.smallest_group() - 1))
    end as why_empty,
    w.geom::geometry (polygon, 4326) as geom
from analytics.walk_months() as m (month)
cross join core.cities as c
cross join lateral analytics.walks_of_month(c.city_id, m.month) as w;
comment on view analytics.walks_by_cell is 'The number of distinct people who walked in each cell, by month and part of the week. Every cell with streets has a row. A month appears from the second day after its end. The view is k-anonymous, where k is analytics.smallest_group(), 10 by default. The column people is a multiple of k, never above the true number and up to 2k - 2 below it. The value may change when a month is counted again.';
comment on column analytics.walks_by_cell.id is 'A unique key made of month, cell and part of the week.';
comment on column analytics.walks_by_cell.month is 'First day of the month, in the city''s time zone.';
comment on column analytics.walks_by_cell.city is 'The city with the most streets in the cell.';
comment on column analytics.walks_by_cell.cell is 'Geohash of six characters: 610 m from north to south, up to 1.2 km from west to east.';
comment on column analytics.walks_by_cell.week_part is
'One of `weekday, day`, `weekday, evening`, `weekday, night`, `weekend, day`, `weekend, evening` and `weekend, night`. '
'The day begins at 06:00, the evening at 18:00 and the night at 23:00, in the city''s time zone. '
'Weekdays are Monday to Friday.';
comment on column analytics.walks_by_cell.people is 'A lower bound on the number of distinct people. A person who walked in several cells is counted in each, so sums over cells count people more than once.';
comment on column analytics.walks_by_cell.why_empty is 'The reason why the column people is null; null if that column has a value.';
comment on column analytics.walks_by_cell.geom is 'The cell as a rectangle, EPSG:4326.';

create or replace view analytics.load_by_hour as
select
    extract(epoch from h.hour)::bigint as id,
    h.hour,
    h.people,
    case
        when h.people is null
            then format('fewer than %s people, or nobody', (select 2 * analytics.smallest_group() - 1))
    end as why_empty
from analytics.walking_hours() as h;
comment on view analytics.load_by_hour is 'The load on the platform: how many people used it for a walk in each hour, in all places together. A day appears once it has ended and has been counted. The view is k-anonymous in the same way as analytics.walks_by_cell.';
comment on column analytics.load_by_hour.id is 'A unique key: the start of the hour in seconds since 1970.';
comment on column analytics.load_by_hour.hour is 'The start of the hour, as a timestamp with time zone. Days are UTC days.';
comment on column analytics.load_by_hour.people is 'A lower bound on the number of distinct people who sent positions. It is a multiple of k, up to 2k - 2 below the true number.';
comment on column analytics.load_by_hour.why_empty is 'The reason why the column people is null; null if that column has a value.';

create or replace view analytics.alert_response_times as
select
    format('%s %s', m.month, a.city) as id,
    m.month,
    a.city,
    a.people,
    a.told_within_s,
    a.answered_within_s,
    a.ended_within_s,
    case
        when a.people is null
            then format('fewer than %s people with an alert, or nobody', (select 2 * analytics.smallest_group() - 1))
    end as why_empty,
    c.walkable_bounds::geometry (polygon, 4326) as geom
from analytics.alert_months() as m (month)
cross join lateral analytics.alerts_of_month(m.month) as a
inner join core.cities as c on a.city = c.name;
comment on view analytics.alert_response_times is 'Alert response times by month and city. Drills, and alerts that were cancelled before anybody was notified, are excluded. Only each person''s first alert of the month in each city counts. A month appears once it has ended and has been counted. The view is k-anonymous in the same way as analytics.walks_by_cell.';
comment on column analytics.alert_response_times.id is 'A unique key made of month and city.';
comment on column analytics.alert_response_times.month is 'First day of the month, UTC.';
comment on column analytics.alert_response_times.city is 'The city in which the alerts were raised, as in the view crimes.';
comment on column analytics.alert_response_times.people is 'A lower bound on the number of distinct people who had an alert. It is a multiple of k, up to 2k - 2 below the true number.';
comment on column analytics.alert_response_times.told_within_s is 'The approximate median time in seconds from the end of the countdown until the first message was sent to a contact. It is rounded up to 5, 10, 20 or 30 s, 1, 2, 5, 10, 20 or 30 min, or 1, 2, 6, 12 or 24 h, and is null if it is longer.';
comment on column analytics.alert_response_times.answered_within_s is 'The approximate median time until a contact acknowledged the alert, measured and rounded like told_within_s.';
comment on column analytics.alert_response_times.ended_within_s is 'The approximate median time until the alert was resolved or cancelled, measured and rounded like told_within_s.';
comment on column analytics.alert_response_times.why_empty is 'The reason why the column people is null; null if that column has a value.';
comment on column analytics.alert_response_times.geom is 'Rectangle around the streets of the city, EPSG:4326.';

create or replace view analytics.crimes_by_class_month as
select
    format('%s %s %s', g.month, g.city, g.offence_class) as id,
    g.month,
    g.city,
    g.offence_class,
    analytics.known_count(sum(g.crimes)::bigint, max(g.covered_share) > 0) as crimes,
    case
        when sum(g.crimes) = 0 and max(g.covered_share) = 0 then 'no police force has published this month here'
    end as why_empty,
    max(g.covered_share) as covered_share,
    max(g.covered_days) as covered_days
from (
    select
        n.city,
        n.month,
        n.offence_class,
        n.crimes,
        0::real as covered_share,
        0 as covered_days,
        false as is_in_span
    from core.monthly_crimes as n
    where n.city is not null
    union all
    select
        c.name as city,
        m.month,
        k.offence_class,
        0 as crimes,
        m.covered_share,
        m.covered_days,
        m.is_in_span
    from core.cities as c
    cross join lateral analytics.city_months(c.name) as m
    cross join unnest(array(select distinct o.offence_class from core.crime_categories as o)) as k (offence_class)
    where analytics.check_month(m.may_have_crimes)
) as g
group by g.month, g.city, g.offence_class
having bool_or(g.is_in_span) or analytics.check_month(sum(g.crimes) > 0 or max(g.covered_share) > 0);
comment on view analytics.crimes_by_class_month is 'Police-reported crimes by city, month and class. It has a row for every month from the first of a city''s data to the last, and for crimes outside those months. A query for other months brings a warning. A city''s total is that of the view crimes, unless crimes are hidden. This view adds the groups that analytics.crimes_by_cell_month shows, and the other hidden crimes rounded down to a multiple of k (analytics.smallest_group()). The rest is withheld for anonymity. A filter on city or month reads only those crimes.';
comment on column analytics.crimes_by_class_month.id is 'A unique key made of month, city and class.';
comment on column analytics.crimes_by_class_month.month is 'First day of the month, in the city''s time zone.';
comment on column analytics.crimes_by_class_month.city is 'The city of the crimes, as in the view crimes.';
comment on column analytics.crimes_by_class_month.offence_class is 'violence, robbery, property, vehicle, disorder or other.';
comment on column analytics.crimes_by_class_month.crimes is 'The number of crimes reported; null if the month has no data. A class that the police never publish is 0 in every month.';
comment on column analytics.crimes_by_class_month.covered_share is 'The share of the city''s map that a source covers in this month, from 0 to 1.';
comment on column analytics.crimes_by_class_month.covered_days is 'The days of the month that a source covers. It is 0 if the month was retired or has lost crimes.';
comment on column analytics.crimes_by_class_month.why_empty is 'The reason why the column crimes is null; null if that column has a value.';

create or replace view analytics.risk_by_street as
select
    e.edge_id as id,
    c.name as city,
    e.name as street,
    e.highway as kind,
    e.is_lit,
    e.length_m::real as length_m,
    -- Unlike least, float8smaller keeps an unknown risk null.
    float8smaller(1, core.uncapped_risk(l.all_density, l.street_density, f.all_factors[1], f.street_factors[1]))::real
        as risk_by_day,
    float8smaller(1, core.uncapped_risk(l.all_density, l.street_density, f.all_factors[2], f.street_factors[2]))::real
        as risk_in_the_evening,
    float8smaller(1, core.uncapped_risk(l.all_density, l.street_density, f.all_factors[3], f.street_factors[3]))::real
        as risk_at_night,
    case
        when l.all_density is not null then null
        when (c.city_id, c.imported_at) not in (select
            d.city_id,
            d.imported_at
        from core.cell_densities as d) then 'not calculated yet: ask again in an hour'
        else 'no police force reports here'
    end as why_empty,
    e.geom::geometry (linestring, 4326) as geom,
    e.isolation,
    e.isolation_reason
from core.cities as c
inner join core.road_edges as e on c.city_id = e.city_id
left join core.road_links as l on e.edge_id = l.edge_id and e.city_id = l.city_id
left join core.time_of_day_factors as f on l.city_id = f.city_id and l.neighbourhood = f.neighbourhood;
comment on view analytics.risk_by_street is 'The risk of each street, from 0 to 1. The scale is relative to the city: 1 is the 95th percentile of its streets in an average hour. The risk is calculated from crimes, not from walks. Higher risks are shown as 1 too, and analytics.ranked_streets tells them apart. A filter on city reads only that city.';
comment on column analytics.risk_by_street.id is 'The unique id of the piece of street between two junctions. A later import of the map assigns different ids.';
comment on column analytics.risk_by_street.city is 'The imported city.';
comment on column analytics.risk_by_street.street is 'The street''s name in OpenStreetMap; null if it has none.';
comment on column analytics.risk_by_street.kind is 'The OpenStreetMap highway tag.';
comment on column analytics.risk_by_street.is_lit is 'Whether the street is lit, by the map or by the lamps of a local layer; null if neither says.';
comment on column analytics.risk_by_street.length_m is 'The length in metres.';
comment on column analytics.risk_by_street.risk_by_day is 'Risk in an average hour from 06:00 to 18:00, in the city''s time zone.';
comment on column analytics.risk_by_street.risk_in_the_evening is 'Risk in an average hour from 18:00 to 23:00.';
comment on column analytics.risk_by_street.risk_at_night is 'Risk in an average hour from 23:00 to 06:00.';
comment on column analytics.risk_by_street.why_empty is 'The reason why the risk columns are null; null if they have values.';
comment on column analytics.risk_by_street.geom is 'The street''s line, EPSG:4326.';
comment on column analytics.risk_by_street.isolation is
'The share of the street''s length that is isolated, from 0 to 1. It is judged from the map and from lamps, not from '
'crimes. Routes avoid isolated streets after dark.';
comment on column analytics.risk_by_street.isolation_reason is
'The main reason why the street is isolated, such as `unlit`, `park` or `tunnel`; null if no part of it is.';

create or replace view analytics.risk_by_cell_hour as
select
    r.cell || ' ' || h.week_hour as id,
    c.name as city,
    r.cell,
    h.week_hour > 24 as is_weekend,
    (h.week_hour - 1) % 24 as hour,
    r.risks[h.week_hour] as risk,
    r.known_share,
    case when r.risks[h.week_hour] is null then 'no police force reports here' end as why_empty,
    r.geom
from core.cities as c
cross join
    lateral (
        select
            k.cell,
            k.risks,
            k.known_share,
            st_setsrid(st_geomfromgeohash(k.cell), 4326)::geometry (polygon, 4326) as geom
        from core.city_cells as k
        where k.city_id = c.city_id
        order by k.cell
        offset 0 -- OFFSET 0 prevents inlining, so the geometry is computed once per cell, not once per hour.
    ) as r
cross join generate_series(1, 48) as h (week_hour);
comment on view analytics.risk_by_cell_hour is 'The risk of each cell at each hour, from 0 to 1. 1 is the 95th percentile of the city''s streets in an average hour. Crimes are spread evenly over the streets of the cell. It is calculated from crimes, not from walks.';
comment on column analytics.risk_by_cell_hour.id is 'A unique key made of cell and hour of the week.';
comment on column analytics.risk_by_cell_hour.city is 'The city with the most streets in the cell.';
comment on column analytics.risk_by_cell_hour.cell is 'Geohash of six characters: 610 m from north to south, up to 1.2 km from west to east.';
comment on column analytics.risk_by_cell_hour.is_weekend is 'True for Saturday and Sunday, and false for Monday to Friday.';
comment on column analytics.risk_by_cell_hour.hour is 'The hour of the day, 0 to 23, in the city''s time zone.';
comment on column analytics.risk_by_cell_hour.risk is 'The mean risk of the cell''s streets whose risk is known.';
comment on column analytics.risk_by_cell_hour.known_share is 'The share of the cell''s street length whose risk is known, 0 to 1.';
comment on column analytics.risk_by_cell_hour.why_empty is 'The reason why the column risk is null; null if that column has a value.';
comment on column analytics.risk_by_cell_hour.geom is 'The cell as a rectangle, EPSG:4326.';

create or replace view analytics.sources as
select
    format('streets %s', c.city_id) as id,
    c.name as city,
    'OpenStreetMap' as source,
    null::date as first_month,
    null::date as last_month,
    null::integer as missing_months,
    c.imported_at as loaded_at,
    st_multi(c.walkable_bounds)::geometry (multipolygon, 4326) as geom,
    '© OpenStreetMap contributors (ODbL 1.0)' as credit
from core.cities as c
union all
select
    format('crimes %s', v.coverage_id),
    c.name,
    v.source,
    p.first_month,
    p.last_month,
    (
        select count(*)
        from generate_series(p.first_month::timestamp, p.last_month::timestamp, interval '1 month') as m
        where not (select v.covered_period - analytics.removed_months(c.time_zone)) @> ((m + interval '14 days') at time zone 'UTC')
    )::integer,
    (
        select max(l.loaded_at) from core.crime_loads as l
        where l.source = v.source and l.city_id = v.city_id
    ),
    v.area,
    (
        select max(concat(f.credit, ' (' || f.licence || ')', '. ' || f.notice)) from core.feeds as f
        where f.city_id = v.city_id and starts_with(v.source || '/', f.source || '/')
    )
from core.crime_coverage as v
inner join core.cities as c on v.city_id = c.city_id
cross join
    lateral (
        select
            date_trunc('month', lower(v.covered_period) at time zone c.time_zone)::date as first_month,
            date_trunc('month', upper(v.covered_period) at time zone c.time_zone - interval '1 day')::date as last_month
    ) as p
where v.source <> 'people';
comment on view analytics.sources is 'The data sources behind the figures. It shows the area and period that each source covers, and when it was last loaded. Outside all sources, risk is unknown, never 0.';
comment on column analytics.sources.id is 'A unique key.';
comment on column analytics.sources.city is 'The imported city.';
comment on column analytics.sources.source is 'OpenStreetMap for streets. For crimes, it is the publisher and the police force.';
comment on column analytics.sources.first_month is 'First day of the first month of crimes; null for streets.';
comment on column analytics.sources.last_month is 'First day of the last month of crimes; null for streets.';
comment on column analytics.sources.missing_months is 'The number of months between first_month and last_month that were not published or not loaded, or have been retired or lost.';
comment on column analytics.sources.loaded_at is 'When the source was last loaded.';
comment on column analytics.sources.geom is 'The area that the source covers, EPSG:4326.';
comment on column analytics.sources.credit is 'The credit, licence and notice to publish with figures from this source; null for crimes from a file.';

create or replace view analytics.risk_tests as
select
    c.name as city,
    t.verdict,
    r.summary,
    lower(t.held_back) as first_day,
    upper(t.held_back) - 1 as last_day,
    round(t.top_tenth_share::numeric, 2)::float8 as top_tenth_share,
    t.kernel_m
from core.risk_tests as t
inner join core.risk_test_results as r on t.city_id = r.city_id
inner join core.cities as c on t.city_id = c.city_id;
comment on view analytics.risk_tests is 'How well each city''s older crimes predicted its newest street violence, which was held back for this test.';
comment on column analytics.risk_tests.city is 'The imported city.';
comment on column analytics.risk_tests.verdict is '"predicts", "chance" if the map did not clearly beat chance, or "too few crimes".';
comment on column analytics.risk_tests.summary is 'The result in plain words.';
comment on column analytics.risk_tests.first_day is 'The first day that was held back; null if there are too few crimes.';
comment on column analytics.risk_tests.last_day is 'The last day that was held back.';
comment on column analytics.risk_tests.top_tenth_share is 'The share of those days'' violence that happened on the riskiest tenth of street length. Chance gives 0.1.';
comment on column analytics.risk_tests.kernel_m is 'The width in metres of the kernel that the test chose; null if the default stays.';

create or replace view analytics.data_as_of as
select
    'this server' as data,
    case
        when not pg_is_in_recovery() then now()
        -- A standby that has replayed all that it has received is current, even if nothing has been written for an
        -- hour.
        when
            pg_last_wal_replay_lsn() >= pg_last_wal_receive_lsn()
            and (select pid from pg_stat_wal_receiver) is not null
            then now()
        else pg_last_xact_replay_timestamp()
    end as as_of
union all
select
    'walks',
    nullif(s.counted_until, '-infinity')
from core.analytics_settings as s;
comment on view analytics.data_as_of is 'How current the data is. If this server is minutes behind the primary, replication is waiting for a long query here to finish.';
comment on column analytics.data_as_of.data is 'The data that the row describes: "this server" (all data on it) or "walks" (the counts behind analytics.walks_by_cell and analytics.load_by_hour).';
comment on column analytics.data_as_of.as_of is 'The time up to which the data is complete; null if walks have never been counted.';

grant select on
analytics.walks_by_cell, analytics.load_by_hour, analytics.alert_response_times, analytics.crimes_by_class_month,
analytics.risk_by_street, analytics.risk_by_cell_hour, analytics.sources, analytics.risk_tests, analytics.data_as_of
to analyst;
