-- A ride is watched by time and direction. The destination is 6 km east of the start.
select plan(18);
create temporary sequence walks;
select tests.sign_up_zoe();
select tests.name_contacts();
reset role;

create function pg_temp.ride(p_minute float8 default 0) returns json language sql as $$
select core.set_ride(tests.walker(), tests.this_walk(), tests.at(30), tests.at(p_minute))
$$;

select tests.set_off(6000, tests.route(0, 0, 6000, 0), 120);
update core.watches set still_after = '3 minutes';
select tests.send(m, 0, 200 * m) from generate_series(1, 3) as m;
select is(tests.sweep(3), 'late deviation', 'a walker is held to her route');
select ok(
    pg_temp.ride(3.5)::jsonb @> jsonb_build_object('state', 'active', 'is_riding', true, 'is_off_route', false, 'eta', null, 'expected_at', tests.at(30)),
    'saying that she rides answers that, and sets the deadline'
);
select tests.send(m, -200 * (m - 3), 600) from generate_series(4, 7) as m;
select is(tests.sweep(7), 'active extended', 'a detour of 800 m is no concern');
select tests.send(m, -800, 600) from generate_series(8, 12) as m;
select is(tests.sweep(12), 'active extended', 'nor is a traffic jam');
select tests.send(m, -800 - 500 * (m - 12), 600) from generate_series(13, 15) as m;
select is(tests.sweep(15), 'late deviation', 'she is asked when the ride carries her away');
select is(pg_temp.ride(15.1) ->> 'state', 'late', 'a retry of the call is no answer');
select core.check_in(tests.walker(), tests.this_walk(), tests.at(15.5));
select tests.send(16, -2800, 600);
select is(tests.sweep(16), 'active check_in', 'her OK is believed');
select tests.send(m, -800 - 600 * (m - 12), 600) from generate_series(17, 19) as m;
select is(tests.sweep(19), 'late deviation', 'she is asked again if it goes on');
select tests.send(20, -5000, 600);
select is(tests.sweep(24, 29), 'alarm deviation', 'her contacts are alerted if she does not answer');
select ok('ben alert_wrong_way' = any(tests.work()), 'they read of a ride, and not of a route');
reset role;

select tests.set_off(6000, tests.route(0, 0, 6000, 0), 120);
select pg_temp.ride();
select tests.send(8, 6000);
select is(tests.sweep(8, 18), 'late at_destination', 'one position at her door counts, although no walker is that fast');

select tests.set_off(6000, tests.route(0, 0, 6000, 0), 120);
select pg_temp.ride();
select core.replace_route(tests.walker(), tests.this_walk(), tests.route(0, 0, 6000, 0), null, tests.at(1));
select tests.send(m, 0, 200 * m) from generate_series(1, 3) as m;
select is(tests.sweep(3), 'late deviation', 'a route ends the ride');

select tests.zoe();
select api.start_journey(tests.id(n), -77.03, 38.9, -77.03, 38.95, now() - interval '10 minutes') from generate_series(1, 2) as n;
select is(api.watch_journey(tests.id(1), tell_arrival => true) ->> 'to_lat', '38.95', 'a watch names its destination');
select throws_ok($$select api.set_ride(tests.id(1), null)$$, 'SR018', null, 'a ride needs a time');
select api.set_ride(tests.id(1), now() + interval '10 minutes');
select is(api.my_watch(tests.id(1)) ->> 'is_far', 'false', 'a rider need not be asked');
select api.end_journey(tests.id(1), arrived => true);
select is(api.my_watch(tests.id(1)) ->> 'told', 'arrived', 'a rider can be 5 km from her start after ten minutes');
select api.watch_journey(tests.id(2), tell_arrival => true);
select is(api.my_watch(tests.id(2)) ->> 'is_far', 'true', 'a walker''s other device can ask before it says that she is home');
select api.end_journey(tests.id(2), arrived => true);
select is(api.my_watch(tests.id(2)) ->> 'told', 'ended_away', 'a walker cannot be that far');
