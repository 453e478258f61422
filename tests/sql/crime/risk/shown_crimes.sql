-- Risk is public, so it is computed from crimes as they are shown.
select plan(14);

select tests.add_town();
select count(tests.add_street(n, 'Long Street', 50 * n - 1550, 0, 50 * n - 1500, 0)) from generate_series(1, 60) as n;
select core.make_period('core.crime_data', '2019-11-01 UTC');
select tests.add_coverage('Gridton', 'police', '{[2019-01-01 UTC, 2020-01-01 UTC)}');
insert into core.source_categories values ('police', 'theft'), ('police', 'sexual offence');
insert into core.source_violence select
    'police',
    city_id,
    '{}',
    true
from core.cities;

create function pg_temp.add(p_category text, p_place geometry, p_at timestamptz) returns void language sql as $$
insert into core.crime_data (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
values ('police', p_category, p_at, st_geohash(p_place, 5), 'exact', p_category, p_category, p_place)
$$;
select pg_temp.add('theft', tests.town_point(-1400, 0), '2019-11-04 12:00 UTC');

-- Returns the risk of all streets at all hours, with one sexual offence this many metres east of a square's middle.
create function pg_temp.risk(p_grid text, p_east_m float8, p_at timestamptz) returns text language sql as $$
delete from core.crime_data where category = 'sexual offence';
select pg_temp.add(
    'sexual offence', st_project(core.coarse_position(tests.town_point(300, 0), p_grid)::geography, p_east_m, pi() / 2)::geometry, p_at
) where p_at is not null;
select core.refresh_risk();
select md5(string_agg(
    round(core.link_risk(l.all_density, l.street_density, l.neighbourhood, f.all_factors, f.street_factors, 0)::numeric, 6)::text,
    ' ' order by l.edge_id, f.week_hour
))
from core.road_links as l, core.risk_factors as f
$$;
create function pg_temp.is_known() returns boolean language sql as $$
select core.refresh_risk();
select (core.risk_at(tests.town_point(0, 0), now()) ->> 'is_known')::boolean
$$;
create function pg_temp.notice() returns text language sql as $$
select core.violence_notice(city_id, st_makeline(tests.town_point(0, 0), tests.town_point(600, 0))) from core.cities
$$;

create temporary table on_the_street as select pg_temp.risk('street', -40, '2019-11-05 03:12 UTC') as risk;
select is(pg_temp.risk('street', 40, '2019-11-05 03:12 UTC'), risk, 'the place within a square of 100 m changes nothing') from on_the_street;
select is(pg_temp.risk('street', -40, '2019-11-05 15:12 UTC'), risk, 'the hour changes nothing') from on_the_street;
select isnt(pg_temp.risk('street', 140, '2019-11-05 03:12 UTC'), risk, 'another square changes the risk') from on_the_street;

insert into core.crime_precision values ('police', 'sexual offence', 'area');
select ok(tasks.has_new_crimes(), 'a new rule makes the workers refresh the risk');
select is((core.refresh_risk()).rebuilt_cities, 1, 'a new rule rebuilds the risk, also in a city with few crimes');
select is(
    pg_temp.risk('area', -450, '2019-11-05 03:12 UTC'), pg_temp.risk('area', 450, '2019-11-23 15:12 UTC'),
    'the place within a square of 1 km and the day of the month change nothing'
);
select cmp_ok(count(*), '>=', 14::bigint, 'such a crime is spread evenly over its square')
from core.road_links as r
where r.street_density > 0.9 * (select max(l.street_density) from core.road_links as l);

update core.crime_precision set level = 'hidden'
where source = 'police';
select is(pg_temp.risk('street', 0, '2019-11-05 03:12 UTC'), pg_temp.risk('street', 0, null), 'a hidden crime adds nothing');
select pg_temp.risk('street', 0, '2019-11-05 03:12 UTC');
select matches(pg_temp.notice(), 'no usable violent crime', 'walks say so if the violence is hidden');

update core.crime_precision set is_in_risk = true
where source = 'police';
select is(pg_temp.risk('street', 40, '2019-11-05 15:12 UTC'), risk, 'a rule can let a hidden crime weigh as at the level street')
from on_the_street;

insert into core.crime_precision values ('police', 'theft', 'hidden');
select ok(pg_temp.is_known(), 'a hidden source that adds to the risk covers its streets');
select ok(not (api.crimes_near(st_x(p), st_y(p), 500) ->> 'is_covered')::boolean, 'but its empty list of crimes does not mean safe')
from tests.town_point(0, 0) as p;

update core.crime_precision set is_in_risk = false
where source = 'police';
select ok(not pg_temp.is_known(), 'a source that adds nothing covers nothing');
select is(core.city_data_period(city_id), null, 'its city has no crime data') from core.cities;
