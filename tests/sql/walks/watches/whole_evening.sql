-- Rules of an evening that the judge of tests/evenings cannot derive from the promises.
select plan(12);
create temporary sequence walks;
select tests.sign_up_zoe();
select tests.name_contacts();
reset role;

select tests.set_off(1000, tests.route(0, 0, 1000, 0));
select tests.send(m, 0, 100 * m) from generate_series(2, 4) as m;
select is(tests.sweep(4), 'late deviation', 'she is asked when she leaves her route');
select core.check_in(tests.walker(), tests.this_walk(), tests.at(4.5));
select tests.send(6, 200, 400);
select is(tests.sweep(6), 'active check_in', 'her OK covers another way home');
select tests.send(m, 200 - 300 * (m - 6), 400) from generate_series(7, 9) as m;
select is(tests.sweep(9), 'late deviation', 'she is asked again if she keeps moving away');

update core.watches set next_look_at = now() + interval '315 seconds';
select tasks.sweep_journeys();
select ok(bool_and(next_look_at <= clock_timestamp()), 'a check that a fast clock has planned is made at once') from core.watches;

select tests.set_off(1000, p_expected => 10);
select tests.zoe();
select api.raise_sos(tests.id(50));
reset role;
select tests.sweep(10, 15, 20);
select tests.zoe();
select ok(api.cancel_sos(tests.id(50))::jsonb @> '{"state": "active", "cause": "overdue"}', 'cancelling a press keeps a missed deadline');
select is(api.cancel_sos(tests.id(50)) ->> 'state', 'active', 'so does a repeat of that call');
select is(api.cancel_sos((api.my_watch(tests.walk_id(2)) ->> 'alert_id')::uuid) ->> 'state', 'cancelled', 'the id of the watch''s alarm ends it');
select tests.reply('+442079460100', 'on my way home');
select isnt(api.my_watch(tests.walk_id(2)) ->> 'state', 'ended', 'a reply that only mentions home ends no walk');
select api.set_alert_settings(0, '1111', '9999');
select is(tests.reply('+442079460100', 'Home, thanks'), 'checked_in', 'with a cancel code, "home" ends no walk');
select api.set_alert_settings(cancel_code => '', current_code => '1111');
select tests.reply('+442079460100', 'arrived');
select isnt(api.my_watch(tests.walk_id(2)) ->> 'state', 'ended', 'nor does "arrived", which may mean at a friend''s');
select is(tests.reply('+442079460100', 'Yes, I am home. Thanks'), 'walk_ended', 'without a code, "home" ends it');

-- A tracker whose clock is five minutes slow.
select api.add_tracker(tests.id(60), 'Phone');
select api.start_journey(tests.id(61), -1.99, 51.21);
reset role;
select core.follow_clock(t.user_id, t.tracker_id, a.at - interval '5 minutes', a.at, null)
from core.trackers as t, generate_series(now() - interval '1 minute', now() - interval '30 seconds', '30 seconds') as a (at);
select core.store_reports(array[digest], '{osmand}', '{f}', json_build_array(json_build_array(json_build_object(
    'recorded_at', now() - interval '5 minutes', 'lon', -1.99, 'lat', 51.21
)))) from core.trackers;
select is(last_result, 'walk', 'its first positions are part of the walk') from core.trackers;
