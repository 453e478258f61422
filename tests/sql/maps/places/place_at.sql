-- Tests how a position is described in words, for web pages and alert messages.
select plan(19);

select tests.add_streets();
select tests.add_street(20, 'Monroe Street Northwest', 1000, 1000, 1300, 1000);
select tests.add_street(21, '13th Street Northwest', 1000, 1000, 1000, 1200);
select tests.add_street(22, 'Parallel Street Northwest', 1050, 1040, 1300, 1040);
insert into core.places (city_id, kind, name, geom)
select
    city_id,
    'suburb',
    'Eastside',
    tests.town_point(1200, 1200)
from core.cities;
insert into core.map_features (city_id, layer, kind, name, min_zoom, geom)
select
    city_id,
    'parks',
    'park',
    'Long Park',
    12,
    st_buffer(st_transform(tests.town_point(-200, 100), 3857), 100)
from core.cities;

create function pg_temp.words(p_x float8, p_y float8, p_language text default 'en', p_precision text default 'exact') returns text
language sql as $$
select api.place_at(st_x(p), st_y(p), p_language, p_precision) ->> 'text' from tests.town_point(p_x, p_y) as p
$$;
create function pg_temp.for_alert(p_accuracy_m float8) returns text language sql as $$
select core.place_in_words(c, tests.town_point(1100, 1005), p_accuracy_m, 'en') from core.cities as c
$$;

select is(pg_temp.words(1100, 1005), 'Monroe Street NW near 13th Street, Gridton', 'a position on a street names that street and a cross street');
select tests.add_street(23, 'Deep Tunnel', 1000, 1012, 1300, 1012);
update core.road_edges set level = -1
where name = 'Deep Tunnel';
select is(pg_temp.words(1100, 1012), 'Monroe Street NW near 13th Street, Gridton', 'a tunnel below the position is not named');
update core.road_edges set level = 1
where name = 'Deep Tunnel';
select alike(pg_temp.words(1100, 1008), 'Monroe Street NW%', 'a street on the ground is preferred to a bridge that is hardly nearer');
select is(pg_temp.words(380, 0, 'de-AT'), 'High Street nahe Mill Lane, Gridton', 'the description is in the requested language');
select is(pg_temp.words(1100, 900), 'near Monroe Street NW, Gridton', 'a position 100 m from a street is described as "near" that street');
select is(pg_temp.words(-200, 100), 'Long Park near West Road, Gridton', 'a position in a park names the park');
select is(pg_temp.words(-1500, 1500), 'Gridton', 'a position far from all streets names only the city');
select is(pg_temp.words(1100, 1005, 'en', 'street'), 'near Monroe Street NW, Gridton', 'the precision "street" names no cross street');
select is(pg_temp.words(1100, 1005, 'en', 'area'), 'Eastside, Gridton', 'the precision "area" names only the district');
select throws_ok($$select pg_temp.words(0, 0, 'en', 'roughly')$$, 'SR018', null, 'other precisions are refused');
select throws_ok($$select api.place_at(100, 10)$$, 'SR014', null, 'a position outside every city is refused');

select is(
    (select row(f.*)::text from core.cities as c, core.city_facts(c) as f), '(Gridton,PT,112)', 'a city''s country is derived from its time zone'
);
update core.cities set name = 'washington-dc-nw', country = 'US';
select is(api.cities() -> 0 ->> 'display_name', 'Washington', 'a city named like a map file (washington-dc-nw) gets a readable display_name');
select is(api.cities() -> 0 ->> 'emergency_number', '911', 'a city''s emergency number is derived from its country');

select is(pg_temp.for_alert(10), 'Monroe Street NW near 13th Street, Washington', 'an alert describes a position as place_at does');
select is(pg_temp.for_alert(900), 'Eastside, Washington', 'an alert names no street for an inaccurate position');
select is(core.place_in_words(null, st_point(100, 10, 4326), null, 'en'), null, 'an alert has no description outside every city');

select tests.name_contacts();
select tests.zoe();
select api.raise_sos('00000000-0000-7000-8000-0000000000a1', null, st_x(p), st_y(p)) from tests.town_point(1100, 1005) as p;
select tests.mum();
select is(
    api.alert_status('00000000-0000-7000-8000-0000000000a1') ->> 'place', 'Monroe Street NW near 13th Street, Washington', 'a contact sees the description in alert_status'
);
reset role;
set local client_min_messages = error;
alter table core.map_features rename to broken;
select is(pg_temp.for_alert(10), null, 'an error in the map query gives a null description instead of failing the alert');
