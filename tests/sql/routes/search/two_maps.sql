-- Tests a risky walk that crosses from one city's map to a neighbouring map. The crime data of the two cities ends in
-- different years.
select plan(2);

select tests.add_town();
select tests.add_street(1, 'High Street', 0, 0, 1000, 0);
update core.cities
set name = 'Weston', walkable_bounds = st_envelope(st_collect(tests.town_point(0, -50), tests.town_point(1001, 50)));
select tests.add_town();
select tests.add_street(1, 'High Street', 1000, 0, 2000, 0);
update core.cities set walkable_bounds = st_envelope(st_collect(tests.town_point(999, -50), tests.town_point(2000, 50)))
where name = 'Gridton';

insert into core.crime_categories (category, severity, offence_class, is_street_violence)
values ('mugging', 7, 'robbery', true), ('pilfering', 1, 'property', false);
select core.make_period('core.crime_data', '2019-11-01 UTC');
select core.make_period('core.crime_data', '2017-11-01 UTC');
insert into core.crime_data (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select
    c.source,
    '1',
    c.at,
    st_geohash(c.geom, 5),
    'exact',
    c.category,
    'as published',
    c.geom
from (
    values
    ('Weston', '2019-11-05 UTC'::timestamptz, 'mugging', tests.town_point(500, 0)),
    ('Gridton', '2017-11-05 UTC', 'pilfering', tests.town_point(1500, 0))
) as c (source, at, category, geom);
insert into core.crime_coverage (source, city_id, area, area_method, covered_period)
select
    name,
    city_id,
    st_multi(walkable_bounds),
    'given',
    tstzmultirange(tstzrange('2017-01-01 UTC', case name when 'Weston' then '2020-01-01 UTC' else '2018-01-01 UTC' end::timestamptz))
from core.cities;
select core.refresh_risk();
update core.road_links set all_density = 1, street_density = 0, neighbourhood = 1;
update core.risk_factors set all_factors = '{1}', street_factors = '{0}';

select is(
    jsonb_path_query_array(tests.routes(100, 0, 1900, 0, '{0}'), '$.features[0].properties.risky_stretches[*].incidents'),
    '[{"robbery": 1}, {"property": 1}]'::jsonb, 'the risky stretch on each map counts the crimes from that map''s last year of data'
);

delete from core.cities
where name = 'Weston';
select results_eq(
    'select city_id from core.road_links', 'select city_id from core.cities', 'deleting a city deletes its road links and no others'
);
