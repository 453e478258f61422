-- Wrong codes count for the account, a lock-out passes, and the duress code changes settings only in appearance.
select plan(17);

create function pg_temp.cancels(p_code text) returns text language plpgsql as $$
declare
    v_id uuid := api.raise_sos() ->> 'alert_id';
begin
    if api.cancel_sos(v_id, p_code) ->> 'code' is not null then
        return 'refused';
    end if;
    return pg_temp.real_state(v_id);
end
$$;
create function pg_temp.real_state(p_id uuid) returns text language sql security definer as $$
select core.alert_stage(a) from core.alerts as a where a.alert_id = p_id
$$;

select tests.name_contacts();
select tests.zoe();
select api.set_alert_settings(0, '1111', '9999');
select api.set_alert_settings(cancel_code => '2222', current_code => '1111');
select is(pg_temp.cancels('9999'), 'duress', 'a new cancel code keeps the duress code');
select api.set_alert_settings(duress_code => '8888', current_code => '2222');
select is(array[pg_temp.cancels('8888'), pg_temp.cancels('2222')], '{duress,cancelled}', 'a new duress code keeps the cancel code');

-- Changes under duress.
select api.set_alert_settings(9, '', null, '8888');
select is(api.my_alert_settings()::jsonb, '{"countdown_s": 9, "has_code": false, "reset_due_at": null}', 'the settings keep showing a change made under duress');
select is(pg_temp.cancels(null), 'duress', 'a cancellation without a code is under duress if the duress code removed the codes');
select is(pg_temp.cancels('2222'), 'cancelled', 'the real code still works');
select is(api.my_alert_settings()::jsonb, '{"countdown_s": 0, "has_code": true, "reset_due_at": null}', 'the real code restores the settings');
select api.set_alert_settings(cancel_code => '', current_code => '8888');
select api.set_alert_settings(cancel_code => '2222');
select is(array[pg_temp.cancels('8888'), pg_temp.cancels('2222')], '{duress,cancelled}', 'setting the real code again also restores both codes');
select api.set_alert_settings(cancel_code => '', current_code => '8888');
select api.set_alert_settings(cancel_code => '222' || n, current_code => '222' || (n + 1)) from generate_series(7, 2, -1) as n;
select is(pg_temp.cancels('2222'), 'duress', 'setting one new code after another does not find the real code');
reset role;
delete from core.alert_settings;
select tests.zoe();
select api.end_all_alerts();

-- One wrong code in each function that takes one, without an open alert.
select api.set_alert_settings(0, '1111', '9999');
select api.start_journey(tests.id(1), -77.03, 38.9);
select api.end_journey(tests.id(1), code => '0001');
select api.update_contact('00000000-0000-7000-8000-000000000011', 'Mother', code => '0002');
select api.set_alert_settings(5, current_code => '0003');
select api.end_all_alerts('9999');
select api.end_all_alerts('0004');
select is(api.end_all_alerts() ->> 'details', null, 'a missing code is not counted');
select api.remove_contact('00000000-0000-7000-8000-000000000012', '0005');
select is(
    api.end_all_alerts('1111') ->> 'details', 'Too many wrong codes. Try again in 15 min.',
    'five wrong codes in any functions lock the codes, and a right code in between does not reset the count'
);
select tests.pass('16 minutes');
select is(pg_temp.cancels('1111'), 'cancelled', 'the lock-out passes');
select is(api.end_all_alerts('0006') ->> 'details', 'Too many wrong codes. Try again in 30 min.', 'a further wrong code doubles it');
select tests.pass('25 hours');
select is(api.end_all_alerts('0007') ->> 'details', null, 'wrong codes are forgotten after a day');

-- Dry runs, and replays of an idempotency key.
reset role;
create function pg_temp.dry_run(p_call text) returns text language sql as $$
select body from core.call_undone(
    'authenticated', false, '{"sub": "00000000-0000-4000-8000-000000000001"}', 'POST', '/', '{}', 'test', 'select ' || p_call || '::text', '{}'
)
$$;
select throws_ok($$select pg_temp.dry_run('api.end_all_alerts(''1111'')')$$, 'SR103', null, 'a dry run cannot try a cancel code');
select throws_ok(
    $$select pg_temp.dry_run('api.verify_contact(''00000000-0000-7000-8000-000000000011'', ''123456'')')$$, 'SR103', null,
    'a dry run cannot try a verification code'
);
select lives_ok(
    $$select pg_temp.dry_run('api.update_contact(''00000000-0000-7000-8000-000000000011'', ''Ma'')')$$, 'a dry run without a code still works'
);
reset role;
create function pg_temp.once(p_code text) returns text language sql as $$
select body from core.call_once(
    'key', 'end_all_alerts', 'authenticated', false, '{"sub": "00000000-0000-4000-8000-000000000001"}', 'POST', '/', '{}', 'test',
    'select api.end_all_alerts($1 ->> ''code'')::text', json_build_object('code', p_code)
)
$$;
select set_config('response.status', '', true);
select set_config('tests.first', pg_temp.once('1111'), true);
reset role;
select is(pg_temp.once('0008'), current_setting('tests.first'), 'a replayed idempotency key does not say whether a guess is the earlier code');
