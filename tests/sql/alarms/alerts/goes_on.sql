-- An alarm goes on until somebody has it, and the walker learns if nobody has.
select plan(35);
select tests.name_contacts();
select tests.sign_up_zoe();
reset role;
delete from core.contacts
where name = 'Ben';
update core.contacts set contact_user_id = null;
create function pg_temp.after(p_time interval) returns text[] language sql as $$
select tests.pass(p_time);
select tests.work()
$$;
-- The provider reports on the newest message to each number that matches.
create function pg_temp.report(p_numbers text, p_status text, p_retry_s float8 default null) returns void
language sql security definer as $$
select count(tasks.note_provider_status(
    'test', m ->> 'claim_id', p_status, (m ->> 'idempotency_key')::uuid, null, p_retry_s
))
from string_to_table(p_numbers, ' ') as n, tests.last_message('+4420794601' || n) as m
$$;
create function pg_temp.unreachable() returns text language sql as $$
select string_agg(concat_ws(' ', u ->> 'name', u ->> 'problem', u ->> 'text_start_to'), ', ')
from json_array_elements(api.my_unreachable_addresses()) as u
$$;
create function pg_temp.start_again() returns void language sql as $$
select api.end_all_alerts('2580');
select tests.work()
$$;

select tests.zoe();
select api.set_alert_settings(cancel_code => '2580', duress_code => '1470');
select api.raise_sos(tests.id(1));
select tests.work();
select pg_temp.after('10 minutes');
select results_eq(
    $$select m from generate_series(20, 320, 10) as m where '23 escalated call' = any(pg_temp.after('10 minutes'))$$,
    array[20, 40, 60, 180, 300], 'an unanswered alert is repeated at 20, 40 and 60 minutes, and then every two hours'
);
select tests.reply('+442079460123', 'OK');
select is(tests.work(), '{25 acknowledged}', 'a repeat can be answered');
select pg_temp.start_again();
select api.raise_drill(tests.id(2));
select tests.work();
select is(pg_temp.after('45 minutes'), '{}', 'a drill is not repeated');
select pg_temp.start_again();

select api.raise_sos(tests.id(3));
select tests.work();
select pg_temp.report('25', 'failed', 30);
select tests.reply('+442079460123', 'OK');
select is(tests.work(), '{}', 'a phone that has missed the alarm does not hear of the helper first');
select is(pg_temp.after('31 seconds'), '{25 alert_sos}', 'it gets the alarm although somebody is helping');
select is(pg_temp.unreachable(), null, 'a phone that is off is not shown as dead');
select pg_temp.start_again();

select api.raise_sos(tests.id(4), lon => -0.1, lat => 51.5, time_zone => 'Europe/London');
select tests.work();
select pg_temp.report('23', 'failed');
select is(tests.work(), '{23 alert_sos call}', 'a number that takes no SMS is called at once');
select pg_temp.report('23 25', 'failed');
select is(tests.work(), '{25 alert_sos call}', 'she is not told while one message may arrive');
select pg_temp.report('25', 'failed');
select is(tests.work(), '{00 nobody_reached}', 'she is told when the last message has failed');
select alike(tests.last_message('+442079460100') #>> '{text,body}', '%NOT reached%(999)%', 'with the emergency number');
select pg_temp.report('00', 'failed', 30);
reset role;
update core.outbound_messages set next_attempt_at = now();
select tests.zoe();
select is(tests.work(), '{00 nobody_reached}', 'that SMS is sent again if her phone had no signal');
select is(pg_temp.unreachable(), 'Joe undeliverable, Mum undeliverable', 'she sees the dead numbers');
select is(api.my_contacts() #>> '{0,is_undeliverable}', 'true', 'her contacts show them');
select api.start_journey(tests.id(20), -0.1, 51.5);
select is(
    api.watch_journey(tests.id(20)) ->> 'notice', 'Our SMS do not reach Joe. Our SMS do not reach Mum.',
    'her next walk shows them'
);
select api.end_journey(tests.id(20), code => '2580');
reset role;
select is(
    tasks.note_reply('twilio', '+442079460100', 'is anyone coming') ->> 'template', 'reply_nobody_reached',
    'we do not claim that her contacts can read her'
);
select tests.mum();
select is(pg_temp.unreachable(), null, 'nobody else sees them');
select tests.zoe();
select is(
    pg_temp.after('61 seconds'), '{23 alert_sos,23 alert_sos call,25 alert_sos,25 alert_sos call}',
    'the first word is tried again, and she is not told twice'
);
select tests.reply('+442079460123', 'Who is this?');
select is(pg_temp.unreachable(), 'Joe undeliverable', 'a number that writes to us is not dead');
select pg_temp.start_again();

select api.raise_sos(tests.id(5), silent => true);
select tests.work();
select pg_temp.report('23 25', 'failed');
select tests.work();
select pg_temp.report('23 25', 'failed');
select is(tests.work(), '{}', 'a silent alarm stays silent although it has reached nobody');
select is(pg_temp.unreachable(), null, 'no new warning gives it away');
select pg_temp.start_again();
select api.raise_drill(tests.id(6));
select tests.work();
select pg_temp.report('23 25', 'delivered');
select is(pg_temp.unreachable(), null, 'a delivered drill clears the marks');
select pg_temp.start_again();

select api.raise_sos(tests.id(7), countdown_s => 30);
select api.cancel_sos(tests.id(7), '1470');
select tests.work();
reset role;
select tasks.note_provider_status('test', provider_id, 'failed') from core.alert_deliveries
where kind = 'duress';
select tests.zoe();
select is(tests.work(), '{}', 'a hidden alert that has reached nobody sends her nothing');
select is(pg_temp.unreachable(), null, 'its failures do not show');
select pg_temp.start_again();

select api.raise_sos(tests.id(8));
select tests.work();
select pg_temp.report('25', 'blocked');
select tests.reply('+442079460123', 'OK');
select is(tests.work(), '{25 alert_sos call}', 'a contact whom no text reaches is called, although the tiers pause');
select api.resolve_alert(tests.id(8), '2580');
select ok('25 resolved call' = any(tests.work()), 'he hears the all-clear by a call');

reset role;
update core.site set usual_alerts_a_day = 100;
select tests.zoe();
select api.raise_sos(tests.id(10));
select tests.work();
select pg_temp.report('23 25', 'failed', 300);
select is(tests.reply('+442079460125', 'Who called?'), null, 'we do not deny an alarm that a phone has missed');
select is(tests.work(), '{25 alert_sos}', 'that phone gets it at once');
select pg_temp.after('61 seconds');
reset role;
select tasks.note_keypress((tests.last_message('+442079460123') ->> 'delivery_id')::uuid, '1');
select tests.work();
select is(pg_temp.after('5 minutes'), '{23 alert_sos}', 'a helper who has only heard the call still gets the link');
select tests.zoe();
select api.raise_sos(tests.id(11));
select tests.work();
select pg_temp.report('23 25', 'failed');
select tests.work();
select pg_temp.report('23 25', 'failed');
select is(tests.work(), '{00 nobody_reached}', 'she is told if a further SOS reaches nobody');
select pg_temp.start_again();
select api.raise_sos(tests.id(12));
select tests.work();
select pg_temp.report('23 25', 'delivered');
select pg_temp.start_again();
select pg_temp.report('25', 'blocked');
select is(tests.work(), '{25 resolved call}', 'a contact who has blocked us since the alarm is called with the all-clear');

select tests.reply('+442079460100', 'Cancel');
select is(pg_temp.unreachable(), 'blocked +15005550006', 'she sees that she has blocked our warnings');
select tests.reply('+442079460100', 'START');
select is(pg_temp.unreachable(), null, 'START clears that');

select api.start_journey(tests.id(21), -0.1, 51.5);
select api.watch_journey(tests.id(21), expected_at => now() + interval '5 minutes');
reset role;
select tasks.sweep_journeys(now() + n * interval '6 minutes') from generate_series(1, 4) as n;
select tasks.sound_alarm(now() + interval '30 minutes');
select tests.work();
select tests.zoe();
select api.raise_sos(tests.id(9));
select is(tests.work(), '{23 called_again,25 called_again}', 'an SOS joins the alarm of her watch');
select api.cancel_sos(tests.id(9), '2580');
select is(tests.work(), '{23 call_cancelled,25 call_cancelled}', 'whoever heard of that SOS hears of its cancel');
select api.cancel_sos(tests.id(9), '2580');
select is(tests.work(), '{}', 'a repeated cancel is not told again');
