-- Replies to warnings, the last warning's call, failed pushes, lost contacts, and alarms that a contact has closed.
select plan(21);

create function pg_temp.sweep(p_minutes integer) returns text language plpgsql security definer as $$
begin
    perform tasks.sweep_journeys(now() + make_interval(mins => p_minutes));
    perform tasks.sound_alarm(now() + make_interval(mins => p_minutes));
    return (select w.state || ' ' || w.reason from core.watches as w where w.ended_at is null);
end
$$;
create function pg_temp.walk(n integer) returns void language plpgsql as $$
begin
    perform tests.zoe();
    perform api.end_all_alerts();
    perform api.end_journey(tests.id(n - 1)) where n > 1;
    perform api.start_journey(tests.id(n), -77.03, 38.9, -77.03, 38.95);
    perform api.watch_journey(tests.id(n), now() + interval '1 minute');
    perform tests.work();
    perform pg_temp.sweep(2);
end
$$;

select tests.name_contacts();
select tests.sign_up_zoe();

select pg_temp.walk(1);
select is(tests.reply('+442079460100', 'Ok call the cops'), 'sos_raised', 'a warned walker''s cry for help raises an SOS');
select is(tests.work(), '{00 arrival_due,23 alert_sos,25 alert_sos,ben alert_sos}', 'her contacts are alerted at once');
select is(api.alert_by_link(tests.link('+442079460125')) ->> 'message', 'Ok call the cops', 'they see her words');
select pg_temp.sweep(8);
select is(tests.work(), '{}', 'a walker who has called for help is not warned');
select is(tests.reply('+442079460100', 'OK'), 'alarm_raised', 'a later OK does not end that alert, and she is told so');

select pg_temp.walk(2);
reset role;
select alike(tasks.note_reply('twilio', '+442079460100', 'ok the bus is weird') ->> 'link', '%/check-in#%', 'an unclear reply gets a link');
select is(pg_temp.sweep(8), 'overdue overdue', 'an unclear reply does not hold the watch back');
select is(tests.work(), '{00 arrival_due}', 'after it, the last warning is no call, and replaces the unsent first');
select is(pg_temp.sweep(14), 'alarm overdue', 'the alarm goes out');
select tests.reply('+442079460100', 'he got on too');
select tests.work();
select is(
    jsonb_path_query_array(api.alert_by_link(tests.link('+442079460125'))::jsonb, '$.messages[*].text'), '["ok the bus is weird", "he got on too"]',
    'contacts see her unclear replies from before and after the alarm'
);

-- A contact closes that alarm, and the phone stays dead.
select api.resolve_by_link(tests.link('+442079460125'), news => 2);
reset role;
update core.alerts set shown_ended_at = now() + interval '15 minutes'
where ended_by_role = 'contact';
select is(pg_temp.sweep(15), null, 'a watch whose deadline has passed ends with its alarm');
select ok('00 watch_ended' = any(tests.work()), 'she is told that nothing watches her any more');

select pg_temp.walk(3);
select api.raise_sos();
select tests.work();
select api.resolve_by_link(tests.link('+442079460125'));
select is(pg_temp.sweep(8), 'overdue overdue', 'a contact who closes an SOS does not switch off her deadline');

select pg_temp.walk(4);
select pg_temp.sweep(8);
select tests.work();
reset role;
create temporary view call as
select m.message_id from core.outbound_messages as m
where m.channel = 'voice'
order by m.created_at desc limit 1;
select is(tasks.note_keypress((select message_id from call), '5') ->> 'result', 'not_understood', 'another key does not check in');
select is(tasks.note_keypress((select message_id from call), '1') ->> 'result', 'checked_in', 'key 1 checks in');

-- Two devices, whose pushes fail one after the other.
select tests.zoe();
select api.add_device(tests.id(n), 'device' || n) from generate_series(61, 62) as n;
select pg_temp.walk(5);
reset role;
create function pg_temp.fail(p_device text) returns bigint language sql as $$
select tasks.note_message_failed((tasks.claim_message(m.message_id) ->> 'claim_id')::uuid, 'no answer', 60, false)
from core.outbound_messages as m where m.address = p_device and m.status = 'queued';
select count(*) from core.outbound_messages as m where m.channel = 'sms' and m.template = 'arrival_due' and m.status = 'queued';
$$;
select is(array[pg_temp.fail('device61'), pg_temp.fail('device62')], '{0,1}', 'the warning comes by SMS once every push has failed');
update core.outbound_messages set next_attempt_at = now();
select is(pg_temp.fail('device61'), 1::bigint, 'a further failure sends no second SMS');
delete from core.notification_endpoints;
select tests.work();

-- Contacts who are lost.
select tests.reply('+442079460125', 'STOP');
select is(tests.work(), '{00 contact_withdrew}', 'the walker is told at once that a contact has withdrawn');
select is(tests.last_message('+442079460100') #>> '{parameters,contact_name}', 'Joe', 'the message names the contact');
select tests.call_anonymously();
select
    api.accept_contact(t),
    api.withdraw_contact(t),
    api.accept_contact(t),
    api.withdraw_contact(t)
from tests.sent_token('ben@mail.example') as t;
select is(tests.work(), '{00 contact_withdrew}', 'a contact who withdraws by link again and again causes one message');
select tests.reply('+442079460123', 'CANCEL');
select is(tests.work(), '{00 contact_blocked}', 'the walker is told that a contact has blocked our SMS');
