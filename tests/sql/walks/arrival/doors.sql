-- Tests arrival at a building whose middle is far from its door. The street runs along y = 80.
-- noqa: disable=LT09,LT14
select plan(28);

create temporary sequence walks;
select set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', tests.walker())::text, true);
insert into core.ways_in (city_id, main_doors, doors, geom)
select 1, d as main_doors, d as doors, st_envelope(st_collect(tests.town_point(700, -70), tests.town_point(1300, 70)))
from tests.town_point(1000, 70) as d;
insert into core.map_features (city_id, layer, kind, min_zoom, geom)
select 1, 'buildings', 'building', 15, st_transform(w.geom, 3857) from core.ways_in as w;

create function pg_temp.approach() returns void language sql as $$
select tests.set_off(1000, tests.route(0, 0, 0, 80, 1000, 80)), tests.send(6, 500, 80)
$$;

select pg_temp.approach(), tests.send(12, 1000, 78), tests.send(13, 1000, 76);
select is(tests.sweep(13), 'ended arrived', 'a minute at the door is an arrival');

select pg_temp.approach(), tests.send(12, 1000, 78);
select is(tests.sweep(22, 27, 32), 'ended last_seen_at_destination', 'a phone that falls silent at the door raises no alarm');

select pg_temp.approach(), tests.send(12, 800, -50), tests.send(13, 800, -50);
select is(tests.sweep(13), 'ended arrived', 'a minute anywhere inside the building is an arrival');

select pg_temp.approach(), tests.send(12, 800, 50), tests.send(12.5, 800, 85);
select is(tests.sweep(22, 27, 32), 'ended last_seen_at_destination', 'a position that drifts out of the building does not undo that');

select pg_temp.approach(), tests.send(12, 720, 0);
select core.end_watch(j, true, null, tests.at(12)) from core.journeys as j where j.journey_id = tests.this_walk();
select is(tests.state(), 'ended arrived', 'she is believed if she ends her walk in a far wing');

select pg_temp.approach(), tests.send(10, 800, 76), tests.send(12, 800, 76);
select is(tests.sweep(22, 27, 32), 'alarm silence', 'a walker who vanishes beside the wall is reported');

select pg_temp.approach(), tests.send(12, 1000, 78), tests.send(13.5, 1120, 76);
select is(tests.sweep(24, 29, 34), 'alarm silence', 'so is one who passes the door and goes on along the wall');

select pg_temp.approach(), tests.send(10, 800, 65, 20);
select is(tests.sweep(20, 25, 30), 'alarm silence', 'a vague position just inside the wall is no arrival');

select pg_temp.approach(), tests.send(12, 1000, 78), tests.send(14, 850, 58, 35), tests.send(15, 850, 58, 35);
select is(tests.sweep(15), 'ended arrived', 'vague positions inside count once she has come through the door');

select pg_temp.approach(), tests.send(12, 800, -58, 35), tests.send(12.5, 800, -58, 35), tests.send(13, 800, -58, 35);
select is(tests.sweep(13), 'active started', 'without that they are no arrival, but no deviation either');

select pg_temp.approach(), tests.send(12, 730, -65, 8);
select is(tests.sweep(22, 27, 32), 'alarm silence', 'a position within its accuracy of the back alley is no arrival');

select pg_temp.approach(), tests.send(11, 730, -73), tests.send(11.5, 760, -73), tests.send(12, 790, -73), tests.send(12.5, 820, -65, 8);
select is(tests.sweep(12.5), 'late deviation', 'nor does it end her deviation');

update core.ways_in set doors = st_collect(main_doors, tests.town_point(1200, -70));
select pg_temp.approach(), tests.send(14, 1200, -68), tests.send(15.5, 1200, -68);
select is(tests.sweep(15.5), 'ended arrived', 'every usable entrance is a door');

select tests.set_off(1000), tests.send(6, 500, 80), tests.send(16, 1200, -71);
select is(tests.sweep(26, 31, 36), 'ended last_seen_at_destination', 'that holds without a route too');

update core.ways_in set is_shared = true, doors = main_doors;
select tests.set_off(1250, tests.route(0, 0, 0, 80, 1250, 80)), tests.send(6, 500, 80), tests.send(12, 800, 50), tests.send(13, 800, 50);
select is(tests.sweep(13), 'active started', 'another house of her terrace is not her home');

update core.ways_in set is_shared = false, main_doors = st_closestpoint(geom, doors), geom = tests.town_point(1400, 0);
select tests.set_off(1400, tests.route(0, 0, 0, 80, 1000, 80)), tests.send(6, 500, 80), tests.send(12, 800, 50), tests.send(13, 800, 50);
select is(tests.sweep(13), 'ended arrived', 'grounds are reached in the building that has their entrance');

delete from core.ways_in;
select pg_temp.approach(), tests.send(12, 1000, 78), tests.send(13, 1000, 76);
select is(tests.sweep(13), 'ended arrived', 'without a mapped entrance, the door is where the route comes to the building');

select tests.set_off(600, tests.route(0, 0, 350, 0)), tests.send(4, 350), tests.send(6, 470), tests.send(6.5, 500), tests.send(7, 530);
select is(tests.sweep(7), 'active started', 'going on from the end of the route to the destination is no deviation');
select tests.send(9, 500, 150), tests.send(9.5, 500, 180), tests.send(10, 500, 210);
select is(tests.sweep(10), 'late deviation', 'going elsewhere from there is one');

select tests.set_off(1000, tests.route(0, 250, 1000, 250)), tests.send(0.5, 0, 10), tests.send(1, 0, 50), tests.send(1.5, 0, 90);
select is(tests.sweep(1.5), 'active started', 'walking to a route that begins far from her is no deviation');

update core.map_features set geom = st_transform(st_envelope(st_collect(tests.town_point(995, -8), tests.town_point(1005, 8))), 3857);
insert into core.barriers (city_id, kind, line_m)
select 1, 'fence', st_transform(st_boundary(st_envelope(st_collect(p, tests.town_point(1100, 15)))), core.metric_srid(p))
from tests.town_point(900, -15) as p;
select tests.set_off(1000, tests.route(0, 0, 0, 35, 1000, 35)), tests.send(6, 500, 35), tests.send(12, 1000, -35), tests.send(13, 1000, -35);
select is(tests.sweep(13), 'active started', 'behind a barrier at the back of her house she has not arrived');
select tests.set_off(1000, tests.route(0, 0, 0, 35, 1000, 35)), tests.send(6, 500, 35), tests.send(12, 1000, 35), tests.send(13, 1000, 35);
select is(tests.sweep(13), 'ended arrived', 'at the fence of her front garden she has');

create function pg_temp.stop_across(p_kind text, p_route text) returns text language sql as $$
update core.barriers set kind = p_kind;
select tests.set_off(1000, p_route), tests.send(6, 500, 35), tests.send(12, 1000, 35);
select tests.sweep(22, 27, 32);
$$;

select is(pg_temp.stop_across(k, tests.route(0, 0, 0, 35, 1000, 35)), 'alarm silence', k || ' between the end of her route and her house is no arrival')
from unnest(array['water', 'railway', 'cliff']) as k;
select is(pg_temp.stop_across('water', null), 'alarm silence', 'water separates her without a route too');
select is(pg_temp.stop_across('fence', null), 'ended last_seen_at_destination', 'a fence does not, because it may be that of the front garden');

delete from core.map_features where layer = 'buildings';
insert into core.ways_in (city_id, street, geom) values (1, 'High Street', tests.town_point(1000, 0));
select is(pg_temp.stop_across('water', tests.route(0, 0, 0, 35, 1000, 35)), 'alarm silence', 'water also separates her from an address without a building');
