-- An alert escalates in tiers (timed rounds of messages and calls) until a contact acknowledges it.
select plan(28);
-- By default a further SOS joins the walker's open alert (see joined.sql). Disable that, because this file needs
-- several open alerts of one walker.
update core.site set sos_joins_within = '0';
create function pg_temp.alert(n integer) returns uuid language sql as $$select ('00000000-0000-7000-8000-00000000000' || n)::uuid$$;

select tests.name_contacts();
select tests.zoe();
select api.raise_sos(pg_temp.alert(1), lon => -77.03, lat => 38.9);
select tests.send_due();
select is(tests.escalate(), 0, 'no tier is sent early');
select tests.pass('61 seconds');
select is(tests.escalate(), 1, 'the next tier is sent a minute later');
select is(tests.escalate(), 0, 'a second sweep does not send the tier again');
select set_eq(
    $$select tests.deliveries(pg_temp.alert(1))$$,
    '{Mum live 1 alert sent,Mum sms 1 alert sent,Ben email 1 alert sent,Joe sms 1 alert sent,Mum voice 2 alert queued,Joe voice 2 alert queued}'::text[],
    'the second tier makes voice calls'
);
select is(tests.events(pg_temp.alert(1)), '{raised,queued,queued}', 'the ledger has each tier');
select tests.send_due();
select tests.pass('2 minutes');
select tests.escalate();
select set_eq(
    $$select d from tests.deliveries(pg_temp.alert(1)) as d where d like '% 3 %'$$,
    '{Mum sms 3 alert queued,Joe sms 3 alert queued,Mum voice 3 alert queued,Joe voice 3 alert queued}'::text[],
    'the third tier sends SMS and voice calls again'
);
select tests.pass('1 hour');
select tests.escalate();
select is(tests.escalate(), 0, 'no repeat follows a late tier at once');
select is(
    (
        select count(*) from tests.deliveries(pg_temp.alert(1)) as d
        where d like '% 4 %'
    ), 4::bigint, 'there are four tiers'
);

-- A sweep is one run of the escalation task.
select tests.zoe();
select api.raise_sos(pg_temp.alert(2));
select tests.pass('4 minutes');
select is(tests.escalate(), 1, 'a late sweep escalates the alert');
select is(
    (select array_agg(distinct substring(d from '\d')) from tests.deliveries(pg_temp.alert(2)) as d), '{1,3}',
    'a late sweep sends the missed tiers as one'
);

-- A contact acknowledges.
select tests.zoe();
select api.raise_sos(pg_temp.alert(3));
select tests.send_due();
select tests.mum();
select is(api.acknowledge_alert(pg_temp.alert(3)) ->> 'state', 'acknowledged', 'a contact acknowledges the alert');
select is(api.acknowledge_alert(pg_temp.alert(3)) ->> 'acknowledged_by_you', 'true', 'acknowledging twice is harmless');
select set_eq(
    $$select tests.deliveries(pg_temp.alert(3))$$,
    '{Mum live 1 alert acknowledged,Mum sms 1 alert acknowledged,Ben email 1 alert sent,Joe sms 1 alert sent}'::text[],
    'an acknowledgement marks the helper''s messages'
);
select is(tests.escalate(), 1, 'the sweep after an acknowledgement notifies the other contacts');
select is(tests.escalate(), 0, 'the other contacts are notified of the acknowledgement only once');
select set_eq(
    $$select d from tests.deliveries(pg_temp.alert(3)) as d where d like '% acknowledged queued'$$,
    '{Ben email 0 acknowledged queued,Joe sms 0 acknowledged queued}'::text[], 'the other contacts get the acknowledgement on the channels that alerted them'
);
select is(
    tests.told('00000000-0000-4000-8000-000000000001', 2), '{raised,acknowledged}', 'the walker''s app is notified of the acknowledgement'
);
select tests.pass('29 minutes');
select tests.escalate();
select is(
    (
        select count(*) from tests.deliveries(pg_temp.alert(3)) as d
        where d ~ ' [2-9] ' and d not like '% cancelled'
    ), 0::bigint,
    'no further tier is sent while an acknowledgement pauses the escalation'
);
select is(
    tests.events(pg_temp.alert(3)), '{raised,queued,acknowledged,queued}', 'the ledger records the acknowledgement'
);

-- Escalation steps that an operator defines.
set local role operator;
select throws_ok(
    $$delete from ops.escalation_steps where cause = '*'$$, '23001', null, 'an operator cannot delete the default steps, which would leave contacts unnotified'
);
select throws_ok(
    $$update ops.escalation_steps set channels = '{pigeon}' where cause = '*'$$, '23514', null, 'an unknown channel is rejected'
);
insert into ops.escalation_steps (cause, tier, after, who, channels) values
('sos', 1, '0', 'first', '{sms}'), ('sos', 2, '10 s', 'others', '{sms,email}');
select tests.zoe();
select api.raise_sos(pg_temp.alert(4));
select set_eq(
    $$select concat_ws(' ', r ->> 'name', d ->> 'channel', d ->> 'tier', d ->> 'state')
    from json_array_elements(api.alert_status(pg_temp.alert(4)) -> 'recipients') as r,
        json_array_elements(r -> 'deliveries') as d$$,
    '{Mum sms 1 queued,Ben email 2 queued,Joe sms 2 queued}'::text[], 'custom steps can notify the first contact before the others'
);
select tests.zoe();
select api.raise_drill(pg_temp.alert(5));
select is(
    (
        select count(*) from tests.deliveries(pg_temp.alert(5)) as d
        where d like '% voice %'
    ), 0::bigint, 'a drill makes no voice calls'
);

-- A contact withdraws while the alert is open.
reset role;
delete from core.escalation_steps
where cause = 'sos';
select tests.zoe();
select api.raise_sos(pg_temp.alert(7));
select api.withdraw_contact(tests.sent_token('+442079460125'));
select tests.pass('61 seconds');
select tests.escalate();
select set_eq(
    $$select d from tests.deliveries(pg_temp.alert(7)) as d where d like '% voice %'$$,
    '{Mum voice 2 alert queued}'::text[], 'a withdrawn contact is not called'
);
select tests.zoe();
select set_eq(
    $$select r ->> 'name' from json_array_elements(api.alert_status(pg_temp.alert(7)) -> 'recipients') as r$$,
    '{Mum,Ben}'::text[], 'and the walker no longer sees them among those who may help'
);
reset role;
insert into core.escalation_steps (cause, tier, after, who, channels) values
('sos', 1, '0', 'first', '{sms}'), ('sos', 2, '10 s', 'others', '{sms,email}');

-- A contact is added while the alert is open.
select tests.zoe();
select api.raise_sos(pg_temp.alert(6));
select api.add_contact('00000000-0000-7000-8000-000000000014', 'Amy', 'sms', '+442079460126', 'Zoë');
select set_config('tests.amy', tests.sent_token('+442079460126'), true);
select api.accept_contact(current_setting('tests.amy'));
select tests.pass('11 seconds');
select tests.escalate();
select ok('Amy sms 2 alert queued' in (select tests.deliveries(pg_temp.alert(6))), 'a new contact gets the later tiers');
select api.withdraw_contact(current_setting('tests.amy'));
reset role;
delete from core.escalation_steps
where cause = 'sos';
select tests.pass('5 minutes');
select tests.escalate();
select is(
    (
        select count(*) from tests.deliveries(pg_temp.alert(6)) as d
        where d like 'Amy % 3 %'
    ), 0::bigint,
    'a withdrawn contact gets no later tier'
);
reset role;
select is_empty($$select * from ops.verify_alert_chain()$$, 'all hash chains verify');
