-- What a friend reads on a night with a locked phone, when there is no position or more than one alarm.
select plan(23);
create function pg_temp.sets_out() returns void language plpgsql as $$
declare
    v_walk constant uuid := gen_random_uuid();
begin
    perform tests.zoe();
    perform api.end_all_alerts('1111');
    perform api.end_journey((j ->> 'journey_id')::uuid, code => '1111') from json_array_elements(api.my_journeys()) as j;
    perform tests.work(), api.start_journey(v_walk, -1.99, 51.21, -1.97, 51.21);
    perform api.watch_journey(v_walk, now() + interval '1 minute');
end
$$;
create function pg_temp.misses_deadline() returns text[] language sql as $$
select tests.work_after('2 minutes'), tests.work_after('8 minutes');
select tests.work_after('14 minutes');
$$;
create function pg_temp.her_link() returns text language sql as $$select tests.link('+442079460100')$$;
create function pg_temp.page() returns jsonb language sql as $$select api.alert_by_link(tests.link('+442079460123'))::jsonb$$;
create function pg_temp.sms() returns jsonb language sql as $$select tests.last_message('+442079460123')::jsonb -> 'parameters'$$;
select tests.sign_up_zoe();
select tests.name_contacts();
select tests.zoe();
select api.set_alert_settings(0, '1111', '9999');
reset role;
delete from core.access_notices;

select pg_temp.sets_out();
select pg_temp.misses_deadline();
select ok(pg_temp.sms() @> '{"only_start": true, "lon": -1.99}', 'the SMS does not pass the start off as her position');
select ok(pg_temp.page() @> '{"only_start": true}', 'nor does the page');

select api.end_all_alerts('1111') from tests.zoe();
select api.start_journey(tests.id(1), -1.99, 51.21, -1.97, 51.21);
select api.watch_journey(tests.id(1), expected_at => now() + interval '29 seconds', grace => '5 seconds');
select api.record_points(tests.id(1), json_agg(json_build_object(
    'recorded_at', now() + make_interval(secs => n), 'lon', -1.9901, 'lat', 51.21, 'accuracy_m', 8
))) from generate_series(1, 25, 3) as n;
select tests.work_after(make_interval(secs => n)) from generate_series(30, 40, 10) as n;
select ok('23 alert_overdue' = any(tests.work_after('50 seconds')), 'an alarm comes right after she has set out');
select ok(pg_temp.sms() @> '{"only_start": false, "lon": -1.9901}', 'a fresh position is where she is, even at the start');

select pg_temp.sets_out();
select api.raise_sos(lon => -1.98, lat => 51.21);
select tests.work();
select set_config('tests.first', tests.link('+442079460123'), true);
select tests.pass('61 seconds');
select ok('23 alert_overdue' = any(pg_temp.misses_deadline()), 'a missed deadline after an SOS is news to her contacts');
select ok(pg_temp.sms() @> '{"only_start": false, "lon": -1.98}', 'its SMS has the position of the SOS');
select ok(pg_temp.page() @> '{"only_start": false, "lon": -1.98}', 'and so has its page');
select ok(pg_temp.page() @> '{"cause": "sos", "concern": "overdue", "other_alarm": null}', 'one page shows the SOS and the missed deadline');
select set_config('tests.hers', pg_temp.her_link(), true);
select tests.call_anonymously();
select is(api.resolve_by_link(current_setting('tests.first'), 1) ->> 'state', 'active', 'a page that has shown only the SOS cannot close the alarm');
select is(api.resolve_by_link(current_setting('tests.first'), 2) ->> 'state', 'resolved', 'the same link closes it once the friend has seen the news');
reset role;
update core.watches set expected_at = now()
where state = 'alarm';
select ok('00 own_alarm_resolved_by_name' = any(tests.work_after('15 minutes')), 'she is told who has closed her alarm');
select is(api.warning_by_link(current_setting('tests.hers')) ->> 'state', 'ended', 'and her link does not claim that she is watched');

select pg_temp.sets_out();
select tests.work_after('2 minutes');
reset role;
update core.journeys set started_at = started_at - interval '1 minute'
where ended_at is null;
select tests.call_anonymously();
select api.check_in_by_link(pg_temp.her_link(), 'home', '9999', -1.976, 51.21);
select tests.work();
select ok(pg_temp.sms() @> '{"only_start": false, "lon": -1.976}', 'the first warning of duress says where she entered the code');

-- If the operator has turned joining off, the SOS and the missed deadline are two alerts.
reset role;
update core.site set sos_joins_within = '0';
select pg_temp.sets_out();
select api.raise_sos(lon => -1.98, lat => 51.21);
select tests.work();
select set_config('tests.first', tests.link('+442079460123'), true);
select pg_temp.misses_deadline();
select is(pg_temp.page() ->> 'other_alarm', 'sos', 'the page of the weaker alarm does not hide the SOS');
select tests.call_anonymously();
select is(
    api.resolve_by_link(current_setting('tests.first')) ->> 'other_alarm_open', 'true', 'the page of the closed alarm warns of the open one'
);
select ok('23 other_alarm_open' = any(tests.work()), 'the friend who closed it gets the link of the open one');
select is(api.resolve_by_link(tests.link('+442079460123')) ->> 'other_alarm_open', 'false', 'closing that one is the all-clear');
reset role;
update core.site set sos_joins_within = default;

-- The link in her warning.
select pg_temp.sets_out();
select tests.work_after('2 minutes');
select tests.call_anonymously();
select api.check_in_by_link(pg_temp.her_link(), 'help', lon => -1.985, lat => 51.21, accuracy_m => 9);
select tests.work();
select ok(pg_temp.sms() @> '{"only_start": false, "lon": -1.985}', 'a call for help by the link has her position');
select api.check_in_by_link(pg_temp.her_link(), 'home', '9999');
reset role;
update core.alerts set position_at = now() - interval '1 minute';
select tests.call_anonymously();
select api.record_points_by_link(pg_temp.her_link(), json_build_array(json_build_object('recorded_at', now(), 'lon', -1.975, 'lat', 51.21)));
select ok(pg_temp.page() @> '{"lon": -1.975}', 'the alert follows the link''s page, also after the duress code');
select throws_ok($$select api.record_points_by_link(repeat('x', 43), '[]')$$, 'SR054', null, 'an unknown link sends no positions');

select pg_temp.sets_out();
reset role;
update core.watches set expected_at = now() + interval '3 minutes', checked_in_at = now()
where state = 'active';
select set_config('tests.link', right(core.make_check_in_link(w, 'infinity'), 43), true) from core.watches as w
where w.state = 'active';
select is(
    (api.warning_by_link(current_setting('tests.link')) ->> 'due_at')::timestamptz, now() + interval '3 minutes',
    'a check-in before the arrival time does not postpone the next check that the page names'
);

select tests.work_after('4 minutes');
select tests.call_anonymously();
select api.check_in_by_link(pg_temp.her_link(), 'home', '000' || n) from generate_series(1, 8) as n;
select is(api.check_in_by_link(pg_temp.her_link(), 'home', '1111') ->> 'code', 'SR093', 'after three wrong codes, a link takes no code');
select tests.zoe();
select is(api.end_all_alerts('1111') ->> 'ended', '0', 'but whoever reads her messages cannot lock her codes in the app');
