-- A timer is a watched walk with only a deadline. It needs no city, position or destination.
select plan(27);
select tests.sign_up_zoe();
select tests.name_contacts();
select tests.work();

create function pg_temp.timer(n integer, p_zone text default 'Asia/Calcutta') returns uuid language sql as $$
select tests.zoe();
select api.start_journey(tests.id(n), 0, 0, time_zone => p_zone);
select api.watch_journey(tests.id(n), now() + interval '20 minutes', silence_after => null, tell_arrival => true);
select tests.id(n);
$$;
create function pg_temp.told(n integer) returns text language sql as $$select api.my_watch(tests.id(n)) ->> 'told'$$;

select pg_temp.timer(1);
select ok(
    api.my_watches()::jsonb @> jsonb_build_array(jsonb_build_object('journey_id', tests.id(1), 'state', 'active', 'to_lon', null, 'is_riding', false)),
    'any device finds the timer, which has no destination'
);
select tests.mum();
select is(api.my_watches()::text, '[]', 'nobody else finds it');
select tests.zoe();
select is(tests.work_after('9 minutes'), '{}', 'a timer is quiet until its time');
select api.extend_watch(tests.id(1), now() + interval '10 minutes');
select is(tests.work_after('11 minutes'), '{00 arrival_due}', 'its deadline can be moved earlier');
select is(tests.last_message('+442079460100') #>> '{parameters,time_zone}', 'Asia/Kolkata', 'the warning has the time of her phone');
select is(api.warning_by_link(tests.link('+442079460100')) ->> 'emergency_number', '112', 'its page has the number of her country');
select matches(tests.last_message('+442079460100') #>> '{text,body}', 'emergency number \(112\)\.$', 'so has its text');
select tests.work_after('17 minutes');
select matches(tests.last_message('+442079460100') #>> '{text,body}', 'emergency number \(1 1 2\)\.$', 'a call says the digits one by one');
select ok('ben alert_overdue' = any(tests.work_after('23 minutes')), 'a timer that runs out alerts her contacts');
select ok(
    (tests.last_message('ben@mail.example') -> 'parameters')::jsonb @> '{"lon": null, "destination": null, "only_start": false, "time_zone": "Asia/Kolkata"}',
    'the alarm has her time, and invents no place'
);
select ok(
    tests.seen_by_ben() @> '{"lon": null, "walk": {"start": null, "destination": null}, "time_zone": "Asia/Kolkata", "emergency_number": "112"}',
    'so does its page'
);
select tests.pass('4 minutes');
select tests.work();
select tests.pass('7 minutes');
select ok('23 escalated_concern' = any(tests.work()), 'the repeat claims no more than the first message');
select is(pg_temp.told(1), null, 'a running watch has told no end');
select api.end_journey(tests.id(1), arrived => true);
select ok('ben resolved' = any(tests.work()) and pg_temp.told(1) = 'all_clear', '"I''m home" ends the alarm, and she sees that it did');
select is(api.my_watches()::text, '[]', 'an ended watch is not listed');

select api.end_journey(pg_temp.timer(2), arrived => true);
select ok('ben arrived' = any(tests.work()) and pg_temp.told(2) = 'arrived', 'an arrival in time is told');
select api.end_journey(pg_temp.timer(3, 'Mars/Olympus'));
select is(pg_temp.told(3), 'nothing', 'a timer starts with an unknown zone, and stopping it tells nobody');
select pg_temp.timer(4);
select tests.work_after('21 minutes');
select is(tests.reply('+442079460100', 'Home'), 'walk_ended', 'the reply "home" ends a timer');
select pg_temp.timer(5);
select tests.work_after('21 minutes');
select is(api.check_in_by_link(tests.link('+442079460100'), 'home') ->> 'state', 'ended', 'so does the link');

select api.set_alert_settings(0, '1111', '9999');
select pg_temp.timer(6);
select tests.work_after('21 minutes');
select api.end_journey(tests.id(6), arrived => true);
select is(pg_temp.told(6), 'ended_without_code', 'she sees that a late timer was ended without her code');
select api.end_journey(pg_temp.timer(7), arrived => true, code => '9999');
select is(pg_temp.told(7), 'arrived', 'an end with the duress code looks like any arrival');
select tests.work();
select api.end_all_alerts('1111');
select tests.work();

select is(
    api.raise_sos(tests.id(20), lon => -74, lat => 40.7, time_zone => 'America/New_York') ->> 'time_zone', 'America/New_York',
    'an SOS without a walk has the time of her phone'
);
select tests.work();
select is(tests.seen_by_ben() ->> 'emergency_number', '911', 'her contact is offered the number of her country');
select matches(tests.last_message('ben@mail.example') #>> '{text,body}', 'emergency number \(911\)', 'his message names it too');
select api.resolve_by_link(tests.link('ben@mail.example'));
select tests.zoe();
select is(api.alert_status(tests.id(20)) ->> 'closed_by', 'Ben', 'she sees who has closed her alert');
select api.raise_drill(tests.id(22), time_zone => 'America/New_York');
select tests.work();
select matches(tests.last_message('ben@mail.example') #>> '{text,body}', '^DRILL.*emergency number\.', 'a drill names no number');
select tests.zoe();
select ok(
    api.raise_sos(tests.id(21), time_zone => 'Mars/Olympus')::jsonb @> '{"state": "active", "time_zone": null, "left_out": ["time_zone"]}',
    'an unknown zone does not stop an SOS'
);
