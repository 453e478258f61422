-- Raising an SOS: who is notified, what is stored, and that no invalid argument prevents it.
select plan(37);
-- By default a further SOS joins the walker's open alert (see joined.sql). Disable that, because this file needs
-- several open alerts of one walker.
update core.site set sos_joins_within = '0';

create function pg_temp.deliveries(p_alert_id uuid) returns table (told text) language sql security definer
set search_path = core, public as $$
select concat_ws(' ', d.channel, d.address, d.tier, d.state, extract(epoch from d.due_at - a.due_at)::integer || ' s')
from core.alert_deliveries as d inner join core.alerts as a using (alert_id)
where d.alert_id = p_alert_id order by d.tier, d.channel, d.address
$$;
create function pg_temp.tasks() returns bigint language sql security definer as $$select count(*) from pgmq.q_alarm where message #>> '{headers,task}' = 'deliver'$$;

-- The walker has no accepted contact.
select tests.zoe();
create temporary table answers (name text, answer json);
grant all on answers to public;
insert into answers values ('nobody', api.raise_sos('00000000-0000-7000-8000-000000000001'));
select is(answer ->> 'told', '0', 'without an accepted contact the response says that nobody was notified') from answers;
select is(answer ->> 'state', 'active', 'an alert is raised even without contacts') from answers;
select is(tests.events('00000000-0000-7000-8000-000000000001'), '{raised}', 'an alert without contacts is recorded in the ledger');

select api.add_contact('00000000-0000-7000-8000-000000000011', 'Mum', 'sms', '+442079460123', 'Zoë');
select api.add_contact('00000000-0000-7000-8000-000000000012', 'Ben', 'email', 'ben@mail.example', 'Zoë');
select api.add_contact('00000000-0000-7000-8000-000000000013', 'Joe', 'sms', '+442079460125', 'Zoë');
select set_config('tests.mum', tests.sent_token('+442079460123'), true);
select set_config('tests.ben', tests.sent_token('ben@mail.example'), true);
select throws_ok(
    $$select api.connect_contact(current_setting('tests.mum'))$$, 'SR018', null, 'a walker cannot connect their own account to an invitation that they sent'
);
select tests.call_anonymously();
select api.accept_contact(current_setting('tests.mum'));
select api.accept_contact(current_setting('tests.ben'));
select throws_ok(
    $$select api.connect_contact(current_setting('tests.mum'))$$, '42501', null, 'an anonymous caller cannot connect an account to an invitation'
);
select tests.mum();
select lives_ok($$select api.connect_contact(current_setting('tests.mum'))$$, 'a contact can connect their account to their invitation');
select lives_ok($$select api.connect_contact(current_setting('tests.mum'))$$, 'connecting twice is harmless');
select tests.authenticate_as('00000000-0000-4000-8000-000000000003');
select throws_ok(
    $$select api.connect_contact(current_setting('tests.mum'))$$, 'SR054', null, 'a second account cannot connect to the same contact'
);

-- Every accepted contact is notified on every channel that they have.
select tests.zoe();
insert into answers values ('first', api.raise_sos(
    '00000000-0000-7000-8000-000000000002', lon => -77.03, lat => 38.9, message => 'by the river'
));
select is(answer ->> 'told', '2', 'the response counts the accepted contacts') from answers
where name = 'first';
select results_eq(
    $$select * from pg_temp.deliveries('00000000-0000-7000-8000-000000000002')$$,
    array[
        'email ben@mail.example 1 queued 0 s', 'live 1 sent 0 s', 'sms +442079460123 1 queued 0 s'
    ],
    'app, SMS and email deliveries are due at once'
);
select is(pg_temp.tasks(), 1::bigint, 'one task sends all messages that are due');
select is(
    tests.events('00000000-0000-7000-8000-000000000002'), '{raised,queued}', 'the ledger records that the alert was raised and queued'
);
select is(
    (
        select answer::text from answers
        where name = 'first'
    ),
    api.raise_sos('00000000-0000-7000-8000-000000000002', lon => 1, lat => 1, message => 'another')::text,
    'repeating an SOS with the same id returns the first response'
);
select is(pg_temp.tasks(), 1::bigint, 'a retried SOS queues no new tasks');

-- What the walker and the contacts see.
select is(
    api.alerts_since() -> 'alerts' -> 1 ->> 'event', 'raised', 'the walker''s own inbox gets the alert too'
);
select tests.mum();
select is(
    (api.alerts_since() -> 'alerts' -> 0)::jsonb - '{at,raised_at,received_at,position_at}'::text[],
    '{"type": "alert", "topic": "user:00000000-0000-4000-8000-000000000002", "seq": 1, "event": "raised", "drill": false,
    "alert_id": "00000000-0000-7000-8000-000000000002", "cause": "sos", "from_name": "Zoë", "lon": -77.03, "lat": 38.9,
    "message": "by the river"}'::jsonb,
    'the contact''s inbox entry has the walker''s name and position'
);
select is(api.alerts_since(1) ->> 'alerts', '[]', 'alerts_since returns no inbox entry up to the given sequence number');
select is(api.alert_status('00000000-0000-7000-8000-000000000002') ->> 'message', 'by the river', 'a contact can read the alert');
select is(api.alert_status('00000000-0000-7000-8000-000000000002') ->> 'recipients', null, 'a contact does not see the other recipients');
select throws_ok(
    $$select api.alert_status('00000000-0000-7000-8000-000000000001')$$, 'SR090', null, 'a contact cannot see an alert that was not sent to them'
);
select is(
    api.raise_sos('00000000-0000-7000-8000-000000000002')::jsonb @> '{"state": "active", "left_out": ["alert_id"]}', true,
    'an SOS with the id of another person''s alert is raised under a new id'
);
select tests.authenticate_as('00000000-0000-4000-8000-000000000003');
select throws_ok(
    $$select api.alert_status('00000000-0000-7000-8000-000000000002')$$, 'SR090', null, 'a stranger cannot read the alert'
);
select is(api.alerts_since() ->> 'last_seq', '0', 'a stranger''s inbox stays empty');
select is(api.raise_sos('00000000-0000-7000-8000-000000000002') ->> 'message', null, 'a stranger who reuses the alert''s id does not see its message');
select tests.zoe();
select is(
    (
        select array_agg(concat(r ->> 'name', ' ', d ->> 'channel', ' ', d ->> 'state') order by r ->> 'name', d ->> 'channel')
        from json_array_elements(api.alert_status('00000000-0000-7000-8000-000000000002') -> 'recipients') as r,
            json_array_elements(r -> 'deliveries') as d
    ),
    '{Ben email queued,Mum live sent,Mum sms queued,Mum voice queued}', 'the walker sees every message to every contact'
);

-- Invalid arguments never prevent an SOS.
select is(
    (api.raise_sos('00000000-0000-7000-8000-000000000003', lon => 500, lat => 38.9, journey_id => gen_random_uuid()))
    ::jsonb - '{raised_at,received_at,told_from}'::text[],
    '{"alert_id": "00000000-0000-7000-8000-000000000003", "cause": "sos", "journey_id": null, "state": "active", "told": 2,
    "acknowledged_at": null, "ended_at": null, "lon": null, "lat": null, "position_at": null, "time_zone": null, "position_from": null, "message": null,
    "joined_alert_id": null, "accuracy_m": null, "silent": false, "drill": false, "left_out": ["journey_id", "position"], "news": 1}'::jsonb,
    'invalid coordinates and an unknown walk are ignored and listed in left_out'
);
select is(
    api.raise_sos('00000000-0000-7000-8000-000000000004', lon => 'NaN', lat => 38.9, message => repeat('x', 2000)) ->> 'left_out',
    '["position", "end of message"]', 'an invalid position and the end of an overlong message are listed in left_out'
);
select is(length(api.alert_status('00000000-0000-7000-8000-000000000004') ->> 'message'), 1000, 'an overlong message is cut to 1,000 characters');
select api.start_journey('00000000-0000-7000-8000-000000000021', -77.03, 38.9);
select api.record_points('00000000-0000-7000-8000-000000000021', json_build_array(
    json_build_object('recorded_at', now(), 'lon', -77.05, 'lat', 38.91),
    json_build_object('recorded_at', now() - interval '1 minute', 'lon', -77.04, 'lat', 38.9)
));
select is(
    (
        select concat_ws(' ', a ->> 'lon', a ->> 'lat', a ->> 'position_from', a ->> 'journey_id')
        from api.raise_sos('00000000-0000-7000-8000-000000000005', '00000000-0000-7000-8000-000000000021') as a
    ),
    '-77.05 38.91 journey 00000000-0000-7000-8000-000000000021', 'an SOS without a position uses the last position of the walk'
);
select is(
    api.raise_sos('00000000-0000-7000-8000-000000000006') ->> 'position_from', 'journey', 'an SOS without journey_id takes its position from the current walk'
);
select isnt(api.raise_sos(null) ->> 'alert_id', null, 'an SOS with a null id is raised');
select is(
    (api.raise_sos('00000000-0000-7000-8000-000000000007', silent => true) ->> 'silent'), 'true', 'a silent SOS is marked as silent in the response'
);
select is(
    (
        select count(*) from generate_series(1, 40) as n
        where api.raise_sos(gen_random_uuid()) ->> 'told' = '2'
    ), 40::bigint, 'the number of SOS calls is not limited'
);
select is(
    api.raise_drill('00000000-0000-7000-8000-000000000031') ->> 'drill', 'true', 'a drill is marked as a drill'
);
select is(
    api.alerts_since() -> 'alerts' -> -1 ->> 'drill', 'true', 'the inbox entry of a drill is marked as a drill'
);
reset role;

select is_empty($$select * from ops.verify_alert_chain()$$, 'all hash chains verify');
select is(
    (select count(*) from core.inbox_entries),
    (select sum(i.last_sequence)::bigint from core.inboxes as i), 'no inbox has a gap in its sequence numbers'
);
