-- SMS replies whose callback was lost, and which a worker finds by polling the provider.
select plan(17);
-- By default a further SOS joins the walker's open alert (see joined.sql). Disable that, because this file needs
-- several open alerts of one walker.
update core.site set sos_joins_within = '0';
create function pg_temp.alert(n integer) returns uuid language sql as $$select ('00000000-0000-7000-8000-00000000030' || n)::uuid$$;
create function pg_temp.state(n integer) returns text language sql security definer set search_path = core, public as $$
select a.state from core.alerts as a where a.alert_id = pg_temp.alert(n)
$$;

-- When polling is due.
set local role worker;
select isnt(tasks.claim_reply_look('twilio')::text, null, 'the first poll is due at once');
select is(tasks.claim_reply_look('twilio')::text, null, 'two workers do not poll at the same time');
reset role;
update core.reply_looks set looked_at = looked_at - interval '1 minute';
set local role worker;
select is(tasks.claim_reply_look('twilio')::text, null, 'polls are rare while no reply is expected');
reset role;
select tests.name_contacts();
select tests.zoe();
select api.raise_sos(pg_temp.alert(1), lon => -77.03, lat => 38.9);
select tests.send_due();
reset role;
select is(
    (tasks.claim_reply_look('twilio') ->> 'since')::timestamptz,
    (select l.seen_until - interval '2 minutes' from core.reply_looks as l), 'polls are frequent after an alert'
);
set local role worker;
select lives_ok($$select tasks.note_reply_look('twilio', now() + interval '1 hour')$$, 'a worker can record the time up to which it has processed replies');
select lives_ok($$select tasks.note_reply_look('twilio', now() - interval '1 hour')$$, 'a slow worker can report an earlier time without an error');
reset role;
select is((select l.seen_until from core.reply_looks as l), now() + interval '1 hour', 'the recorded time up to which replies are processed never moves backwards');

-- Replies that a poll finds.
select tests.pass('5 minutes');
select tests.zoe();
select api.raise_sos(pg_temp.alert(2));
select tests.send_due();
reset role;
set local role worker;
select is(
    tasks.note_reply('twilio', '+442079460125', 'ok', '+15005550006', 'SM1', now() - interval '1 minute') ->> 'result',
    'acknowledged', 'an OK that a poll finds late still acknowledges the alert'
);
select is(pg_temp.state(1), 'acknowledged', 'a polled reply acknowledges the alert that was sent before it');
select is(pg_temp.state(2), 'active', 'a polled reply does not acknowledge a later alert');
select is(
    tasks.note_reply('twilio', '+442079460125', 'ok', '+15005550006', 'SM1', now())::text, null, 'a reply that a second poll finds again is ignored'
);
select is(pg_temp.state(2), 'active', 'the later alert stays active after the reply is found again');
reset role;
set local role authenticator;
select is(
    tasks.note_reply('twilio', '+442079460125', 'ok', '+15005550006', 'SM2') ->> 'result', 'acknowledged', 'a reply that arrives by callback acknowledges at once'
);
select is(
    tasks.note_reply('twilio', '+442079460125', 'ok', '+15005550006', 'SM2') ->> 'result', 'acknowledged',
    'a duplicate callback gets the same response'
);
reset role;
set local role worker;
select is(
    tasks.note_reply('twilio', '+442079460125', 'stop', '+15005550006', 'SM2', now())::text, null, 'a poll skips a reply that a callback has delivered'
);
select is(
    tasks.note_reply('twilio', '+442079460125', 'stop', '+15005550006', 'SM3', now())::text, null, 'a polled STOP gets no reply'
);
reset role;
select is(
    (
        select c.state from core.contacts as c
        where c.address = '+442079460125'
    ), 'withdrawn', 'a polled STOP withdraws the consent'
);
