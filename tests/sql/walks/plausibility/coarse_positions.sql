-- A phone's accuracy is a radius that holds 68 % of its positions, so the others must cause no false alarm.
select plan(11);
create temporary sequence walks;

select tests.set_off(1000, tests.route(0, 0, 1000, 0));
select tests.send(m, 80 * m, 800, 600) from generate_series(1, 3) as m;
select is(tests.sweep(3), 'active started', 'positions that state 600 m and lie 800 m from the route are no deviation');
select tests.send(m, 80 * m, 300, 150) from generate_series(4, 6) as m;
select is(tests.sweep(6), 'active started', 'nor are those that state 150 m and lie 300 m away');
select tests.send(m, 500, 600, 150) from generate_series(7, 9) as m;
select is(tests.sweep(9), 'late deviation', 'coarse positions that are clearly off the route still are');

select
    tests.set_off(6000),
    core.set_ride(tests.walker(), tests.this_walk(), tests.at(30), tests.at(0));
select tests.send(2, 1900, 0, 1000);
select tests.send(m, -900, 0, 600) from generate_series(4, 6) as m;
select is(tests.sweep(6), 'active started', 'cell towers ahead of a taxi and behind it do not show a wrong direction');

select tests.set_off(1000);
select core.add_geofence(tests.walker(), tests.this_walk(), gen_random_uuid(), 'leave', null, null, st_x(p), st_y(p), 200, null)
from tests.town_point(0, 0) as p;
select
    tests.send(1, 0),
    tests.send(2, 0, 450, 150);
select is(tests.sweep(2), 'active started', 'a coarse position near an area has not left it');

select tests.set_off(1000);
select core.add_geofence(tests.walker(), tests.this_walk(), gen_random_uuid(), 'enter', null, null, st_x(p), st_y(p), 200, null)
from tests.town_point(0, 300) as p;
select
    tests.send(1, 0, 0, 65),
    tests.send(2, 0, 300, 150);
select is(tests.sweep(2), 'active started', 'nor has it entered one');
select tests.send(3, 0, 300);
select is(tests.sweep(3), 'late geofence', 'a good position has');

select
    tests.set_off(300),
    tests.send(2, 160),
    tests.send(4, 300);
select tests.send(6, 300, 300, 150);
select is(tests.sweep(6, 17), 'late at_destination', 'a coarse position from indoors does not take her away from home');

select tests.set_off(2000, tests.route(0, 0, 2000, 0));
update core.watches set still_after = '5 minutes'
where journey_id = tests.this_walk();
select
    tests.send(m, 60 * m, 0, 190),
    tests.sweep(m)
from generate_series(1, 14) as m;
select is(tests.state(), 'active started', 'a walker with coarse positions has not stopped');
select
    tests.send(m, 900, 0, 190),
    tests.sweep(m)
from generate_series(15, 30) as m;
select is(tests.state(), 'late stopped', 'a long stop shows even in them');
select
    tests.send(m, 1100),
    tests.sweep(m)
from generate_series(31, 36) as m;
select is(tests.state(), 'late stopped', 'with good positions again, five minutes are enough');
