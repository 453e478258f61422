-- Tests a watched walk whose route ends at a closure, 400 m before her door.
-- noqa: disable=LT09,LT14
select plan(5);

create temporary sequence walks;
select set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', tests.walker())::text, true);
select tests.add_town();
select tests.add_street(1, 'Home Street', 600, 0, 1000, 0);

create function pg_temp.go_round(p_y float8) returns void language sql as $$
select tests.send(7, 600), tests.send(10, 800, p_y), tests.send(11, 850, p_y), tests.send(12, 900, p_y)
$$;

select tests.set_off(1000, tests.route(0, 0, 600, 0)), pg_temp.go_round(200);
select is(tests.sweep(12), 'late deviation', 'without a closure, she has left her route');

insert into core.road_closures (city_id, edge_id, month, closed, feature_id)
select city_id, edge_id, 1 as january, '{[0,10080)}' as closed, 1 as feature_id from core.road_edges;

select tests.set_off(1000, tests.route(0, 0, 600, 0)), pg_temp.go_round(200);
select is(tests.sweep(12), 'active started', 'from a closure she may go round the block to her door');
select tests.send(15, 1000, 10), tests.send(16, 1000, 10);
select is(tests.sweep(16), 'ended arrived', 'she arrives at her door');

select tests.set_off(1000, tests.route(0, 0, 600, 0)), pg_temp.go_round(600);
select is(tests.sweep(12), 'late deviation', 'a walker who gets farther from her door is still asked');

select tests.set_off(1000, tests.route(0, 0, 1000, 0)), tests.send(3, 250);
select core.replace_route(tests.walker(), tests.this_walk(), tests.route(250, 0, 600, 0), null, tests.at(3));
select tests.send(7, 600), tests.send(8, 600), tests.send(9, 600);
select is(tests.sweep(9), 'active started', 'a new route that ends at the closure does not make that her home');
