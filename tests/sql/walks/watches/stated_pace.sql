-- Tests that a watch estimates the arrival from the pace that the walker gave.
select plan(1);

select core.start_journey(tests.walker(), tests.walk_id(1), st_x(o), st_y(o), st_x(d), st_y(d), tests.at(0))
from tests.town_point(0, 0) as o, tests.town_point(1000, 0) as d;
select core.watch_journey(
    tests.walker(), tests.walk_id(1), tests.at(0), null, null, null, '5 minutes', null, null, null, tests.at(0),
    p_speed_mps => 0.5
);
select core.replace_route(
    tests.walker(), tests.walk_id(1), st_asgeojson(st_makeline(tests.town_point(0, 0), tests.town_point(1000, 0))),
    null, tests.at(0)
);
select
    core.record_points(
        tests.walker(), tests.walk_id(1), json_agg(json_build_object('recorded_at', tests.at(n), 'lon', st_x(p), 'lat', st_y(p), 'accuracy_m', 5))
    )
from generate_series(1, 2) as n, tests.town_point(30 * n, 0) as p;
set local session authorization worker;
select tasks.sweep_journeys(tests.at(2));
reset session authorization;
select
    cmp_ok(
        abs(extract(epoch from eta - tests.at(2)) - 940 / 0.5), '<', 15::numeric,
        'the ETA follows the pace that she gave, also after a new route'
    )
from core.watches;
