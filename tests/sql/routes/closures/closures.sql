-- Tests routing around paths, gates and parks that close at night. The walks are in the test town Gridton on Monday, 1
-- June 2020.
select plan(19);

select tests.add_streets();
select tests.add_street(20, 'Lake Path', 600, 0, 600, 150);
select tests.add_street(21, 'Lake Path', 600, 150, 750, 150);
select tests.add_street(22, 'Lake Path', 750, 150, 750, 0);
select tests.add_street(23, 'Lake Road', 600, 0, 750, 0);
select tests.add_street(24, 'Lake Path', 600, 150, 600, 300);
update core.road_edges set highway = 'footway'
where name = 'Lake Path';

-- Closes an edge, or a gate at a corner, from 21:00 to 06:00 every day.
create function pg_temp.close_way(p_edge integer, p_vertex_x integer default null, p_vertex_y integer default null) returns void
language sql volatile
as $$
insert into core.road_closures (city_id, edge_id, vertex_id, month, closed)
select city_id, city_id * 1000000000::bigint + p_edge,
    city_id * 1000000000::bigint + (p_vertex_x + 2000) * 10000 + p_vertex_y + 2000, 6, (
        select range_agg(int4range(greatest(0, d * 1440 - 180), least(10080, d * 1440 + 360))) from generate_series(0, 7) as d
    )
from core.cities
$$;
create function pg_temp.walk(p_x1 float8, p_y1 float8, p_x2 float8, p_y2 float8, p_at text) returns text
language sql stable
as $$
select string_agg(concat_ws(' ', s ->> 'street', round((s ->> 'metres')::numeric)), ', ')
from jsonb_path_query(api.safe_routes(
    st_x(tests.town_point(p_x1, p_y1)), st_y(tests.town_point(p_x1, p_y1)),
    st_x(tests.town_point(p_x2, p_y2)), st_y(tests.town_point(p_x2, p_y2)),
    ('2020-06-01 ' || p_at || '+01')::timestamptz, '{0}')::jsonb, '$.features[*].properties.steps[*]') as s
$$;

-- The middle of High Street closes at night.
select pg_temp.close_way(2);
select is(pg_temp.walk(100, 0, 500, 0, '12:00'), 'High Street 400', 'at noon the walk uses the street, which is open');
select is(
    pg_temp.walk(100, 0, 500, 0, '23:00'), 'High Street 100, Hill Lane 100, Park Road 200, Mill Lane 100, High Street 100',
    'at 23:00 the walk goes around the closed street'
);
select is(pg_temp.walk(100, 0, 500, 0, '20:50'), 'High Street 400', 'a street is still used ten minutes before it closes');
select is(pg_temp.walk(-400, 0, 500, 0, '20:56') like '%Park Road%', true, 'a street is avoided if it closes before the walk ends');
select is(pg_temp.walk(250, 0, 0, 0, '23:00'), 'High Street 250', 'a walker who is on a closed street can walk out of it');
select is(
    pg_temp.walk(200, 0, 400, 0, '23:00'), 'Hill Lane 100, Park Road 200, Mill Lane 100', 'a walk between the two ends of a closed street goes around it'
);
select is(pg_temp.walk(0, 0, 215, 3, '23:00'), 'High Street 200, Hill Lane 3', 'a destination just beside the end of a closed street can be reached');
select throws_ok($$select pg_temp.walk(0, 0, 250, 0, '23:00')$$, 'SR012', null, 'a destination on a closed street is refused');
delete from core.road_closures;

-- A gate that closes at night stands at the corner of High Street and Hill Lane.
select pg_temp.close_way(null, 200, 0);
select is(pg_temp.walk(0, 0, 300, 0, '12:00'), 'High Street 300', 'a walk passes an open gate');
select throws_ok($$select pg_temp.walk(0, 0, 300, 0, '23:00')$$, 'SR012', null, 'a closed gate blocks the walk');
select is(pg_temp.walk(200, 0, 300, 0, '23:00'), 'High Street 100', 'a walk can start at a closed gate');
select is(pg_temp.walk(100, 0, 200, 0, '23:00'), 'High Street 100', 'a walk can end at a closed gate');
delete from core.road_closures;

-- A park whose paths all close, with entrances from Lake Road at both ends.
select pg_temp.close_way(n) from unnest('{20,21,22,24}'::integer[]) as n;
select is(pg_temp.walk(600, 290, 0, 0, '12:00'), 'Lake Path 290, High Street 600', 'by day a walk leads out of the park');
select is(pg_temp.walk(600, 290, 0, 0, '23:00'), 'Lake Path 290, High Street 600', 'at night a walker who is deep inside the closed park still gets a walk out of it');
select throws_ok($$select pg_temp.walk(0, 0, 600, 290, '23:00')$$, 'SR012', null, 'a destination deep inside a closed park is refused');
delete from core.road_closures;

-- A park whose two gates close at night, while its paths stay open.
select
    pg_temp.close_way(null, 600, 0),
    pg_temp.close_way(null, 750, 0);
select is(
    pg_temp.walk(600, 290, 400, 0, '23:00'), 'Lake Path 290, High Street 200', 'a walk may leave a park through a closed gate'
);
select is(pg_temp.walk(600, 290, 750, 100, '23:00'), 'Lake Path 140, Lake Path 150, Lake Path 50', 'a walk within the park ignores its closed gates');
select throws_ok($$select pg_temp.walk(400, 0, 600, 290, '23:00')$$, 'SR012', null, 'a walk into the park through a closed gate is refused');
select is(
    tests.error_detail($$select pg_temp.walk(400, 0, 600, 290, '23:00')$$, 'SR012'),
    'The only way there is closed at that hour.', 'the error says that the only way is closed'
);
