-- The crimes behind a risky stretch.
begin;
select plan(6);

select tests.add_streets();
insert into core.crime_categories (category, severity, offence_class, is_street_violence)
values ('mugging', 7, 'robbery', true), ('pilfering', 1, 'property', false);
select core.make_period('core.crime_data', '2019-11-01 UTC');
select core.make_period('core.crime_data', '2018-11-01 UTC');
insert into core.crime_data (
    source, source_id, occurred_at, cell, time_precision, category, published_category, geom
)
select
    'here',
    c.id,
    c.at,
    st_geohash(c.geom, 5),
    'exact',
    c.category,
    'as published',
    c.geom
from (
    values
    ('1', '2019-11-05 UTC'::timestamptz, 'mugging', tests.town_point(300, 70)),
    ('2', '2019-11-06 UTC', 'mugging', tests.town_point(330, -70)),
    ('3', '2019-11-06 UTC', 'pilfering', tests.town_point(210, 0)),
    ('far', '2019-11-06 UTC', 'mugging', tests.town_point(300, 80)),
    ('old', '2018-11-06 UTC', 'mugging', tests.town_point(300, 0))
) as c (id, at, category, geom);

create function pg_temp.count_along(p_x1 float8, p_x2 float8) returns text
language sql stable
as $$
select i.counts::text
from core.incidents_along(
    array[st_makeline(tests.town_point(p_x1, 0), tests.town_point(p_x2, 0))],
    '[2018-01-01 UTC, 2020-01-01 UTC)') as i
$$;

select is(
    pg_temp.count_along(200, 400), '{ "robbery" : 2, "property" : 1 }',
    'by class, most first, within 75 m, of the last year of the data'
);
select is(pg_temp.count_along(500, 600), null, 'none here');
select results_eq(
    $$
    select line, counts::text
    from core.incidents_along(array(
        select st_makeline(tests.town_point(x1, 0), tests.town_point(x2, 0))
        from (values (1, 200, 400), (2, 500, 600), (3, 200, 400), (4, 0, 200)) as l (n, x1, x2) order by n
    ), '[2018-01-01 UTC, 2020-01-01 UTC)')
    order by line
    $$,
    $$values
        (1::bigint, '{ "robbery" : 2, "property" : 1 }'), (3, '{ "robbery" : 2, "property" : 1 }'), (4, '{ "property" : 1 }')$$,
    'each line has its own, also where two walks share it'
);

insert into core.crime_coverage (source, city_id, area, area_method, covered_period)
select
    'here',
    city_id,
    st_multi(walkable_bounds),
    'given',
    '{[2018-01-01 UTC, 2020-01-01 UTC)}'
from core.cities;
select is(
    tests.routes(0, 0, 600, 0) #> '{features,0,properties,risky_stretches,0,incidents}',
    '{"robbery": 2, "property": 1}'::jsonb, 'as safe_routes tells them'
);

-- A long stretch that winds and closes a loop, through a crime every 23 m. None is at the very edge of its reach.
delete from core.crime_data;
create temporary table winding as
select st_translate('SRID=32629;LINESTRING(0 0,900 700,100 1000,300 -200,800 -100,700 300)'::geometry, 530000, 4556000) as line;
insert into core.crime_data (
    source, source_id, occurred_at, cell, time_precision, category, published_category, geom
)
select
    'here',
    x || ' ' || y,
    '2019-11-05 UTC',
    st_geohash(p.geom, 5),
    'exact',
    'mugging',
    'as published',
    p.geom
from generate_series(-100, 1000, 23) as x
cross join generate_series(-300, 1100, 23) as y
cross join tests.town_point(x, y) as p (geom)
cross join winding as w
where st_distance(w.line, st_transform(p.geom, 32629)) not between 74.75 and 75.25;
select results_eq(
    $$select (i.counts ->> 'robbery')::bigint
      from winding, core.incidents_along(array[st_transform(line, 4326)], '[2018-01-01 UTC, 2020-01-01 UTC)') as i$$,
    $$select count(*) from winding, core.crime_data where st_dwithin(line, st_transform(geom, 32629), 75)$$,
    'each crime near a long stretch is counted once'
);

-- If the function and the index differ in the width of a band, the answer stays right and only the work grows.
create temporary view read_from_bands as
select sum(pg_stat_get_xact_tuples_returned(relid)) as crimes from pg_partition_tree('core.crime_data_band');
create temporary table read_before as table read_from_bands;
create temporary table counted as
select (counts ->> 'robbery')::bigint as crimes
from core.incidents_along(
    array[st_makeline(tests.town_point(0, 0), tests.town_point(0, 900))], '[2018-01-01 UTC, 2020-01-01 UTC)'
);
select
    ok(
        a.crimes - b.crimes between c.crimes and 1.5 * c.crimes,
        'crimes are read from the index of bands, and few more than are counted'
    )
from read_from_bands as a, read_before as b, counted as c;

select * from finish();
rollback;
