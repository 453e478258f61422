-- A forgotten or planted cancel code is removed after a day, but that never ends an alert.
select plan(13);
create function pg_temp.sweep(p_after interval) returns boolean language sql security definer as $$
select tasks.sweep_access(now() + p_after);
select (api.my_alert_settings() ->> 'has_code')::boolean;
$$;
select tests.sign_up_zoe();
select tests.name_contacts();
select tests.zoe();
select api.set_alert_settings(60, '4321');
select is((api.start_code_reset() ->> 'reset_due_at')::timestamptz, now() + interval '24 hours', 'the reset is due in a day');
select is(tests.sent('+442079460100') ->> 'template', 'code_reset_started', 'she is told');
select ok(pg_temp.sweep('23 hours'), 'until then the code holds');
select api.stop_code_reset();
select ok(pg_temp.sweep('25 hours'), 'she can stop the reset');
select api.start_code_reset();
select api.set_alert_settings(cancel_code => '1234', current_code => '4321');
select ok(pg_temp.sweep('25 hours'), 'a new code stops it too');

select api.start_code_reset();
select api.raise_sos('00000000-0000-7000-8000-000000000041', silent => true);
select ok(pg_temp.sweep('25 hours'), 'a due reset waits while she can see an alert');
select throws_ok('select api.start_code_reset()', 'SR243', null, 'nor can one be started then');
select api.cancel_sos('00000000-0000-7000-8000-000000000041', '1234');
select api.end_all_alerts('0000') from generate_series(1, 6);
select pg_temp.sweep('25 hours');
select is(api.my_alert_settings()::jsonb, '{"countdown_s": 0, "has_code": false, "reset_due_at": null}', 'afterwards the code and the countdown are gone');
select is(tests.sent('+442079460100') ->> 'template', 'codes_removed', 'she is told of that too');

select api.set_alert_settings(0, '1111', '9999');
select api.raise_sos('00000000-0000-7000-8000-000000000042');
select is(api.cancel_sos('00000000-0000-7000-8000-000000000042', '9999') ->> 'state', 'cancelled', 'the lock-out of the old code has gone with it');
select api.start_code_reset();
select ok(not pg_temp.sweep('25 hours'), 'during a hidden alert the reset seems to happen');
select api.end_all_alerts();
select is(tests.open_alerts(), 1::bigint, 'but the holder of the phone cannot end that alert');
reset role;
select ops.resolve_alert('00000000-0000-7000-8000-000000000042');
select tests.zoe();
select pg_temp.sweep('26 hours');
select api.raise_sos();
select api.end_all_alerts();
select is(tests.open_alerts(), 0::bigint, 'once it has ended, the reset is real');
