-- Tests the crime counts that are shown with a risky stretch of a walk, to explain why it is risky.
select plan(13);

select tests.add_streets();
insert into core.crime_categories (category, severity, offence_class, is_street_violence)
values ('mugging', 7, 'robbery', true), ('pilfering', 1, 'property', false);
select core.make_period('core.crime_data', '2019-11-01 UTC');
select core.make_period('core.crime_data', '2018-11-01 UTC');
insert into
    core.crime_data (
        source, source_id, occurred_at, cell, time_precision, category, published_category, geom
    )
select
    'here',
    c.id,
    c.at,
    st_geohash(c.geom, 5),
    'exact',
    c.category,
    'Theft',
    c.geom
from (
    values
    ('1', '2019-11-05 UTC'::timestamptz, 'mugging', tests.town_point(300, 70)),
    ('2', '2019-11-06 UTC', 'mugging', tests.town_point(330, -70)),
    ('3', '2019-11-06 UTC', 'pilfering', tests.town_point(210, 0)),
    ('far', '2019-11-06 UTC', 'mugging', tests.town_point(300, 80)),
    ('old', '2018-11-06 UTC', 'mugging', tests.town_point(300, 0))
) as c (id, at, category, geom);

select tests.add_coverage('Gridton', 'here', '{[2018-01-01 UTC, 2020-01-01 UTC)}');

create function pg_temp.counted(p_line geometry) returns json
language sql stable
as $$
select core.incidents_along(c.city_id, p_line) from core.cities as c
$$;
create function pg_temp.count_along(p_x1 float8, p_x2 float8) returns text
language sql stable
as $$
select pg_temp.counted(st_makeline(tests.town_point(p_x1, 0), tests.town_point(p_x2, 0)))::text
$$;

select core.refresh_risk();
select is(
    pg_temp.count_along(200, 400), '{ "robbery" : 2, "property" : 1 }',
    'crimes that lie within 75 m and in the last year of data are counted by class, most frequent first'
);
select is(pg_temp.count_along(500, 600), '{}', 'a stretch without crimes has no counts');
select is(pg_temp.counted(tests.town_point(300, 0))::text, '{ "robbery" : 1 }', 'crimes can be counted around a single point');

-- Make both ends of High Street risky but not its middle, so that the shortest and the safest walk share two risky
-- stretches.
update core.road_links set all_density = (edge_id % 1000 in (1, 3))::integer, street_density = 0, neighbourhood = 1;
update core.risk_factors set all_factors = '{1}', street_factors = '{0}';
update core.road_links set all_density = 0.4
where edge_id % 1000 = 2;
select is(
    jsonb_path_query_array(tests.routes(0, 0, 600, 0, '{0,100}'), '$.features[*].properties.risky_stretches[*].incidents'),
    '[{"property": 1}, {}, {"property": 1}, {}]'::jsonb, 'each stretch has its own counts, even if two walks share it'
);
update core.road_links set all_density = (edge_id % 1000 = 2)::integer;
select is(
    tests.routes(0, 0, 600, 0) #> '{features,0,properties,risky_stretches,0,incidents}',
    '{"robbery": 2, "property": 1}'::jsonb, 'safe_routes returns the same counts as incidents_along'
);

-- The counts are updated when crimes change.
update core.crime_data set category = 'pilfering'
where source_id = '1';
delete from core.crime_data
where source_id = '2';
insert into core.crime_data
select
    source,
    'again',
    occurred_at,
    cell,
    time_precision,
    category,
    published_category,
    geom
from core.crime_data
where source = 'here' and source_id = '3';
select core.refresh_risk();
select is(pg_temp.count_along(200, 400), '{ "property" : 3 }', 'the counts reflect corrected, deleted and new crimes');
delete from core.crime_data
where source_id = 'again';
update core.crime_coverage set covered_period = '{[2018-01-01 UTC, 2019-11-05 12:00 UTC)}';
select core.refresh_risk();
select is(pg_temp.count_along(200, 400), '{ "property" : 1, "robbery" : 1 }', 'the year whose crimes are counted moves when the end of the data period changes');
update core.crime_coverage set covered_period = '{[2018-01-01 UTC, 2020-01-01 UTC)}';
update core.crime_categories set severity = 2
where category = 'pilfering';
update core.crime_data set category = 'mugging'
where source_id = '1';
select core.refresh_risk();
select is(
    pg_temp.count_along(200, 400), '{ "property" : 1, "robbery" : 1 }',
    'a changed crime is counted once even if the same refresh recomputes everything'
);

-- Test a long, winding stretch that crosses itself, on a grid with a crime every 23 m. No crimes are placed almost
-- exactly 75 m from the stretch, because rounding could put them inside or outside that radius.
delete from core.crime_data;
create temporary table winding as
select st_translate('SRID=32629;LINESTRING(0 0,900 700,100 1000,300 -200,800 -100,700 300)'::geometry, 530000, 4556000) as line;
insert into
    core.crime_data (
        source, source_id, occurred_at, cell, time_precision, category, published_category, geom
    )
select
    'here',
    x || ' ' || y,
    '2019-11-05 UTC',
    st_geohash(p.geom, 5),
    'exact',
    'mugging',
    'Theft',
    p.geom
from generate_series(-100, 1000, 23) as x
cross join generate_series(-300, 1100, 23) as y
cross join tests.town_point(x, y) as p (geom)
cross join winding as w
where st_distance(w.line, st_transform(p.geom, 32629)) not between 74.75 and 75.25;
select core.refresh_risk();
select results_eq(
    $$select (pg_temp.counted(st_transform(line, 4326)) ->> 'robbery')::bigint from winding$$,
    $$select count(*) from winding, core.crime_data where st_dwithin(line, st_transform(geom, 32629), 75)$$,
    'each crime near a long stretch is counted once'
);
select is((select count(*) from core.recent_crimes), (select count(*) from core.crime_data), 'recent_crimes keeps no rows for deleted crimes');

-- Count the rows read from the index, because a plan without it would be slow but still give the right result.
create temporary view read_from_bands as
select pg_stat_get_xact_tuples_returned('core.recent_crimes_pkey'::regclass) as crimes;
create temporary table read_before as table read_from_bands;
create temporary table counted as
select (pg_temp.counted(st_makeline(tests.town_point(0, 0), tests.town_point(0, 900))) ->> 'robbery')::bigint as crimes;
select
    ok(
        a.crimes - b.crimes between c.crimes and 1.5 * c.crimes,
        'the index scan reads at most 1.5 times as many crimes as are counted'
    )
from read_from_bands as a, read_before as b, counted as c;

insert into core.crime_changes (sign, occurred_at, time_precision, category, geom, is_by_people)
values (1, '2019-11-05 UTC', 'exact', 'mugging', tests.town_point(-1000, 0), true);
select core.refresh_risk();
select is(pg_temp.count_along(-1100, -900), '{ "reported by people" : 1 }', 'incidents that users reported are counted separately from police data');

delete from core.cities;
select is_empty('table core.recent_crimes', 'the counts are deleted with their city');
