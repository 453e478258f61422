-- The backlog of a limited sender stays in the database, and its most urgent message leaves first.
select plan(16);
insert into core.contacts (contact_id, user_id, name, from_name, channel, address, language, priority, state)
select
    tests.id(10 * w + n),
    tests.id(w),
    'Sam',
    'Ann',
    'sms',
    '+4420794601' || w || n,
    'en',
    n,
    'accepted'
from generate_series(1, 7) as w, generate_series(1, 2) as n;
create function pg_temp.sos(n integer) returns void language sql as $$
select core.raise_alert(tests.id(n), tests.id(n), null, 'sos', 1, 1, null, false, false)
$$;
create function pg_temp.queue(p_number text, p_template text, p_more jsonb default '{}') returns void language sql as $$
select core.enqueue_message(null, 'sms', '+4420794601' || p_number, p_template, 'en', p_more)
$$;
-- Let the sender become idle, and return what leaves then.
create function pg_temp.next() returns text language sql as $$
select tasks.escalate();
update core.sender_schedules set free_at = '-infinity';
select tasks.nudge(100);
select array_to_string(tests.work(), ', ')
$$;

select
    pg_temp.sos(1),
    pg_temp.sos(2);
select is(cardinality(tests.work()), 4, 'without limits, everything leaves at once');
select tasks.offer_senders('[
    {"channel": "sms", "provider": "test", "place": 1, "prefixes": ["+44"], "has_receipts": true},
    {"channel": "voice", "provider": "test", "place": 1, "prefixes": [""], "has_receipts": true}
]');
update core.alert_deliveries set sent_at = sent_at - interval '3 minutes';
select alike(
    (
        select says::text from ops.concerns()
        where concern = 'undelivered_alerts'
    ), '%no receipt for two minutes: 2.%',
    'overdue receipts raise a concern'
);
set local role operator;
update ops.senders set per_second = 0.1
where channel = 'sms';
update ops.senders set calls_at_once = 1
where channel = 'voice';
select throws_ok('update ops.senders set per_second = 0', '23514', null, 'a rate that would stop all alerts is refused');
select is((
    select value from ops.plan('1k')
    where quantity = 'crowd_first_s'
), 2000::float8, 'the plan uses the rate');
reset role;

select
    pg_temp.queue('90', 'test'),
    pg_temp.queue('91', 'sign_up'),
    pg_temp.queue('92', 'sign_up');
select tests.reply('+442079460111', 'OK');
select core.end_alerts(tests.id(2), null, null, 'cancelled');
select pg_temp.queue('93', 'pre_warning', '{"event": {"type": "watch"}}');
select
    pg_temp.sos(3),
    pg_temp.sos(4);
select is(
    array(select pg_temp.next() from generate_series(1, 11)),
    array[
        '31 alert_sos', '41 alert_sos', '32 alert_sos', '42 alert_sos', '91 sign_up', '93 pre_warning',
        '21 cancelled', '22 cancelled', '12 acknowledged', '92 sign_up', '90 test'
    ],
    'one code follows the calls for help, and then each message leaves in the order of urgency'
);

select tests.pass('61 seconds');
select is(pg_temp.next(), '31 alert_sos call', 'only one call begins');
select is(pg_temp.next(), '', 'the next waits while it lasts');
select tasks.note_provider_status('test', provider_id, 'ended', delivery_id)
from core.alert_deliveries
where channel = 'voice' and state = 'sent';
select core.end_alerts(tests.id(4), null, null, 'cancelled');
select is(pg_temp.next(), '32 alert_sos call, 41 cancelled', 'the calls of a cancelled alert never begin');
select is(tests.reply('+442079460131', 'OK'), null, 'our thanks do not go ahead of the backlog');
select set_eq(
    'select pg_temp.next() from generate_series(1, 3)', array['42 cancelled', '31 reply_acknowledged', '32 acknowledged'],
    'they follow in their turn'
);

update ops.senders set per_second = null, per_day = used_today + 1
where channel = 'sms';
select pg_temp.queue('94', 'sign_up');
select is(pg_temp.next(), '', 'a code cannot use the share of the daily cap that is kept for alerts');
select pg_temp.sos(5);
select is(pg_temp.next(), '51 alert_sos, 52 alert_sos', 'the cap never holds back a first message');
select tests.reply('+442079460151', 'OK');
select tests.reply('+442079460151', 'I can''t');
select is(pg_temp.next(), '51 helper_left, 52 helper_left', 'nor the news that the helper has withdrawn');
update core.sender_usage set hour_at = hour_at - interval '26 hours';
select is(pg_temp.next(), '94 sign_up', 'the cap counts only the last day');

update ops.senders set per_day = null;
insert into core.outbound_services (service, opened_at, open_until)
values ('test', clock_timestamp(), now() + interval '1 hour');
select pg_temp.sos(6);
update core.outbound_services set opened_at = clock_timestamp();
select is(tests.work(), '{}', 'nothing is claimed while the circuit breaker is open');
select is_empty('select from core.alert_links where alert_id = tests.id(6)', 'so no text is made');
