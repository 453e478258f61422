select plan(14);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Test', 'America/New_York', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
create function pg_temp.cover(p_month text, p_lon float8, p_given geometry default null) returns void
language sql volatile
as $$
delete from core.crime_candidates;
insert into core.crime_candidates (source, action, published_at, occurred_at, time_precision, geom)
select
    'test', 'loaded', (p_month || '-01')::timestamp at time zone 'America/New_York', '1916-01-01', 'month',
    st_setsrid(st_makepoint(p_lon + x * 0.002, 38.85 + y * 0.002), 4326)
from generate_series(0, 4) as x, generate_series(0, 4) as y;
select core.cover_crimes(c, p_given, c.time_zone) from core.cities as c
$$;
create temporary view covered as
select
    concat_ws(' ', area_method, lower(covered_period) at time zone 'America/New_York', upper(covered_period) at time zone 'America/New_York') as how,
    st_area(area) as size,
    xmin::text || ctid::text as version,
    area
from core.crime_coverage;
create temporary table sizes as select * from covered;

select pg_temp.cover('2017-10', -77.08);
insert into sizes select * from covered;
select is((select how from covered), 'hull 2017-10-01 00:00:00 2017-11-01 00:00:00', 'a month''s coverage extends to the start of the next month');
select pg_temp.cover('2017-10', -77.08);
select is((select version from covered), (select version from sizes), 'covering the same month again changes nothing');
select pg_temp.cover('2017-12', -77.04);
select is((select how from covered), 'hull 2017-10-01 00:00:00 2018-01-01 00:00:00', 'a later month extends the covered period');
select is(
    (select core.missing_months(covered_period, 'America/New_York') from core.crime_coverage), '{2017-11}',
    'a month without data between two covered months is listed as missing'
);
select cmp_ok((select size from covered), '>', (select 1.9 * size from sizes), 'crimes in another place extend the covered area');

select pg_temp.cover('2017-11', -77.08, st_multi(st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326)));
select is((select how || ' ' || round(size::numeric, 2) from covered), 'given 2017-10-01 00:00:00 2018-01-01 00:00:00 0.01', 'an area that the operator gives replaces the hull computed from the crimes');
select is((select core.missing_months(covered_period, 'America/New_York') from core.crime_coverage), '{}', 'a later file with the missing month fills the gap');
truncate sizes;
insert into sizes select * from covered;
select pg_temp.cover('2017-11', -77.2);
select is((select version from covered), (select version from sizes), 'a computed hull does not replace an area that the operator gave');
select pg_temp.cover('2017-11', -77.2, st_multi(st_makeenvelope(-77.1, 38.8, -77.05, 38.9, 4326)));
select is((select round(size::numeric, 3) from covered), 0.005, 'a new area from the operator replaces the one that they gave earlier');

create function pg_temp.joined(p_periods tstzmultirange) returns bigint
language sql stable
as $$
select count(*) from unnest(core.join_periods(p_periods, 'UTC'))
$$;
select is(
    pg_temp.joined('{[2017-10-01 UTC, 2017-10-30 UTC), [2017-11-02 UTC, 2017-12-01 UTC)}'), 1::bigint, 'a few days without crimes do not count as a gap in the coverage'
);
select is(pg_temp.joined('{[2017-10-01 UTC, 2017-11-01 UTC), [2017-12-01 UTC, 2018-01-01 UTC)}'), 2::bigint, 'a whole month without crimes is a gap');
select is(
    core.missing_months('{[2019-06-01 UTC, 2019-07-01 UTC), [2019-10-01 UTC, 2019-11-01 UTC)}', 'Europe/London'), '{2019-07,2019-08,2019-09}',
    'months follow the city''s time zone, even if the publisher uses another'
);

-- Add 1,000 rows in one month, and one row that is misdated by ten years.
delete from core.crime_coverage;
delete from core.crime_candidates;
insert into core.crime_candidates (source, action, published_at, occurred_at, time_precision, geom)
select
    'test',
    'loaded',
    case n when 0 then '2007-03-03'::timestamptz else '2017-03-03'::timestamptz + n * interval '20 minutes' end,
    '2017-03-03',
    'exact',
    st_point(-77.08, 38.85, 4326)
from generate_series(0, 1000) as n;
select core.cover_crimes(c, null, 'UTC') from core.cities as c;
select is(
    (select covered_period from core.crime_coverage), '{[2017-03-03 UTC, 2017-03-17 UTC)}'::tstzmultirange,
    'the covered period ignores a misdated row and ends with the last published day'
);
select is(core.city_data_period((select city_id from core.cities)), '[2017-03-03 UTC, 2017-03-17 UTC)'::tstzrange, 'a misdated row does not extend the city''s data period');
