-- Walks begin at the nearest point of the nearest connected street.
select plan(7);

select tests.add_streets();

create function pg_temp.snap(p_x float8, p_y float8) returns text
language sql stable
as $$
select format('%s %s %s', s.edge_id % 1000000000, round(s.fraction::numeric, 2), round(s.distance_m::numeric))
from core.cities as c cross join lateral core.snap_position(c, tests.town_point(p_x, p_y)) as s
$$;

select is(pg_temp.snap(50, 10), '1 0.25 10', 'a position 10 m from High Street snaps to the nearest point on it');
select is(pg_temp.snap(-450, 0), '8 0.00 50', 'a position beyond the end of a street snaps to that end');
select is(pg_temp.snap(500, 60), '7 0.48 9', 'a position snaps to the nearest street even if another street''s bounding box is nearer');
select is(pg_temp.snap(300, 299), '5 0.50 199', 'a position 199 m from a street still snaps to it');
select throws_ok($$select pg_temp.snap(300, 401)$$, 'SR011', null, 'a position over 300 m from every street is rejected');
select throws_ok($$select pg_temp.snap(1900, 1900)$$, 'SR011', null, 'a position with no street anywhere near is rejected');

update core.road_links set city_id = city_id + 1
where edge_id % 1000000000 = 1;
select isnt(pg_temp.snap(50, 10), '1 0.25 10', 'a position does not snap to a street of another city');
