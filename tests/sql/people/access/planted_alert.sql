-- An alert that her partner has planted can neither swallow her SOS nor follow her for ever.
select plan(9);
create function pg_temp.invites(p_name text, p_address text) returns void language sql as $$
select api.add_contact(gen_random_uuid(), p_name, 'sms', p_address, 'Zoë');
select api.accept_contact(tests.sent_token(p_address));
$$;
create function pg_temp.ends_all() returns void language sql security definer as $$
select auth.end_all_access('00000000-0000-4000-8000-000000000001', null, '$argon2id$', null, null, '{}')
$$;
create function pg_temp.told(p_number text) returns boolean language sql as $$
select tests.pass('2 minutes');
select exists (select from unnest(tests.work()) as m where m like p_number || ' %');
$$;
select tests.sign_up_zoe();
select tests.zoe();

select pg_temp.invites('Taxi', '+442079460166');
select api.set_alert_settings(0, '1111', '9999');
select api.raise_sos(silent => true);
select tests.work();
select api.acknowledge_by_link(tests.link('+442079460166'));
select pg_temp.ends_all();
select pg_temp.invites('Mum', '+442079460123');
select api.raise_sos(message => 'He is here');
select ok(pg_temp.told('23'), 'her SOS reaches a contact whom she added without the planted code');
select api.raise_sos();
select ok(pg_temp.told('23') and tests.open_alerts() = 2, 'so does a further SOS, which opens no third alert');
select api.resolve_by_link(tests.link('+442079460166'));
select tests.work();
select is(api.alert_by_link(tests.link('+442079460123')) ->> 'state', 'active', 'he cannot end the alarm for Mum');
select api.end_all_alerts('1111');
select tests.work();

select pg_temp.invites('Taxi', '+442079460167');
select api.end_all_alerts('9999');
select tests.pass('10 minutes');
select tests.work();
select pg_temp.ends_all();
select tests.pass('23 hours');
select tests.work();
select api.acknowledge_by_link(tests.link('+442079460167'));
select is(tests.open_alerts(), 1::bigint, 'a hidden alert outlasts the safety check');
select tests.pass('2 hours');
select tests.work();
select is(tests.open_alerts(), 0::bigint, 'but a removed contact cannot keep it open for more than a day');

select pg_temp.invites('Taxi', '+442079460168');
select api.set_alert_settings(cancel_code => '', current_code => '1111');
select api.raise_sos(silent => true);
select tests.work();
select pg_temp.ends_all();
select pg_temp.invites('Mum', '+442079460124');
select api.raise_sos();
select ok(pg_temp.told('24'), 'without a code, her SOS reaches her new contact too');
select throws_ok($$select api.alert_by_link(tests.link('+442079460168'))$$, 'SR054', null, 'and the removed one no longer sees it');

reset role;
update core.users set changed_at = now();
select set_config('request.jwt.claims', json_build_object('sub', '00000000-0000-4000-8000-000000000001', 'iat', 1)::text, true);
select is(api.raise_sos(lon => -1.99, lat => 51.21) ->> 'lon', null, 'a token from before she took the account back gets no position');

select set_config('request.jwt.claims', json_build_object('sub', gen_random_uuid())::text, true);
select api.raise_sos(alert_id => '00000000-0000-4000-8000-0000000000aa');
select tests.zoe();
select api.end_all_alerts();
select api.set_alert_settings(0, '1111', '9999');
select api.raise_sos(silent => true);
select tests.work();
select pg_temp.ends_all();
select pg_temp.invites('Sister', '+442079460125');
select api.raise_sos(alert_id => '00000000-0000-4000-8000-0000000000aa');
select ok(pg_temp.told('25'), 'her SOS reaches a new contact even if another person''s alert has its id');
