-- A person's call for help leaves before the alarms and warnings that the platform raises by itself.
select plan(9);
insert into core.contacts (contact_id, user_id, name, from_name, channel, address, language, priority, state)
select
    gen_random_uuid(),
    tests.id(w),
    'Sam',
    'Ann',
    'sms',
    '+442079460' || w || n,
    'en',
    n,
    'accepted'
from generate_series(10, 49) as w, generate_series(1, 2) as n;
create function pg_temp.raise(n integer, p_cause text) returns void language sql as $$
select core.raise_alert(gen_random_uuid(), tests.id(n), null, p_cause, 1, 1, null, false, false)
$$;
-- Let the sender become idle or busy, and return the numbers that get a message then.
create function pg_temp.next(p_busy_for interval default '0') returns text language sql as $$
select tasks.escalate();
update core.sender_schedules set free_at = clock_timestamp() + p_busy_for;
select tasks.nudge(100);
delete from tests.claims;
insert into tests.claims (claim)
select c from core.sendable_deliveries as d, tasks.claim_delivery(d.delivery_id) as c where c is not null;
select tasks.note_sent((claim ->> 'claim_id')::uuid, 'twilio', claim ->> 'claim_id') from tests.claims;
select string_agg(right(claim ->> 'address', 3), ' ' order by claim ->> 'address') from tests.claims
where claim ->> 'channel' = 'sms'
$$;
create function pg_temp.offer() returns void language sql as $$
select tasks.offer_senders('[
    {"channel": "sms", "provider": "twilio", "place": 1, "prefixes": [""], "has_receipts": true},
    {"channel": "voice", "provider": "twilio", "place": 1, "prefixes": [""], "has_receipts": true},
    {"channel": "email", "provider": "smtp", "place": 1, "prefixes": [""], "has_receipts": false}
]')
$$;

select pg_temp.offer();
select set_eq(
    'select channel from ops.senders where per_second = 1', array['sms', 'voice'], 'Twilio begins at its lowest rate'
);
update ops.senders set per_second = 0.1
where channel = 'sms';
select pg_temp.offer();

select pg_temp.raise(10, 'silence');
select is(array[pg_temp.next(), pg_temp.next()], '{101,102}', 'an automatic alarm keeps to the stated rate');
select pg_temp.raise(w, 'silence') from generate_series(20, 49) as w;
select core.enqueue_message(null, 'sms', '+442079460993', 'pre_warning', 'en', '{"event": {"type": "watch"}}');

select pg_temp.raise(11, 'sos');
select is(pg_temp.next('5 seconds'), '111 112', 'a single SOS goes to all her contacts at once');
select pg_temp.raise(12, 'sos');
select is(pg_temp.next('20 seconds'), null, 'but it does not lengthen a long queue at the provider');
select pg_temp.raise(13, 'sos');
select is(
    array(select pg_temp.next() from generate_series(1, 4)), '{121,131,122,132}',
    'callers take turns, before any alarm'
);

select pg_temp.raise(10, 'sos');
select is(pg_temp.next('5 seconds'), '101 102', 'an SOS also goes first if it joins an alarm that has been told');
select
    pg_temp.raise(48, 'sos'),
    pg_temp.raise(49, 'sos');
select set_eq(
    'select pg_temp.next() from generate_series(1, 4)', array['481', '491', '482', '492'], 'or one that still waits'
);
select core.apply_alert_event(a, 'duress_code', 'walker', '{"shown": "cancelled"}')
from core.alerts as a
where a.user_id = tests.id(47);
select core.queue_deliveries(a) from core.alerts as a
where a.user_id = tests.id(47);
select is(pg_temp.next('5 seconds'), '471 472', 'the duress code is a call for help too');

delete from core.senders;
select pg_temp.offer();
select is_empty('select from core.senders where is_limited', 'a Twilio account that is already in use is not slowed');
