-- Tests how a worker claims a delivery (one alert message to one contact) and records its outcome, and that no step
-- takes effect twice. A claim is a lease that reserves the delivery for that worker. A periodic sweep finds the
-- deliveries that are due and unclaimed.
select plan(56);

create function pg_temp.delivery(p_channel text) returns core.alert_deliveries language sql security definer
set search_path = core, public as $$
select d.* from core.alert_deliveries as d where d.channel = p_channel and d.tier = 1
$$;
create function pg_temp.events() returns text[] language sql security definer set search_path = core, public as $$
select array_agg(e.event order by e.number) from core.alert_events as e where e.number > 2
$$;
create function pg_temp.lapse() returns void language sql security definer set search_path = core, public as $$
update core.alert_deliveries set
    claimed_until = claimed_until - interval '1 hour', next_attempt_at = next_attempt_at - interval '1 hour'
where tier = 1
$$;

select tests.zoe();
select api.add_contact('00000000-0000-7000-8000-000000000011', 'Mum', 'sms', '+442079460123', 'Zoë');
select api.add_contact('00000000-0000-7000-8000-000000000012', 'Ben', 'email', 'ben@mail.example', 'Zoë');
select tests.call_anonymously();
select api.accept_contact(tests.sent_token('+442079460123'));
select api.accept_contact(tests.sent_token('ben@mail.example'));
select tests.zoe();
select api.raise_sos('00000000-0000-7000-8000-000000000001', lon => -77.03, lat => 38.9, message => 'by the river');
reset role;
create temporary table claims (name text, claim json);
grant all on claims to public;
create function pg_temp.claim_id(p_name text) returns uuid language sql as $$
select (claim ->> 'claim_id')::uuid from claims where name = p_name
$$;

select core.enqueue_task(q, 'sweep', '[]', '-5 s') from unnest('{alarm,default}'::text[]) as q;
select is(tasks.nudge(100), 0, 'the sweep does not repeat the tasks that still wait for a worker');
delete from pgmq.q_alarm;
select core.enqueue_task('alarm', 'sweep', '[]');
select is(tasks.nudge(1), 0, 'the sweep replaces no task while the queue is as long as its limit');
select is(tasks.nudge(100), 2, 'the sweep replaces lost tasks although a newer one waits');
update pgmq.q_alarm set vt = now() + interval '30 s';
select is(tasks.nudge(100), 2, 'the sweep replaces the tasks that a dead worker had taken');

-- What claim_delivery returns to the worker.
set local role worker;
insert into claims values ('sms', tasks.claim_delivery((pg_temp.delivery('sms')).delivery_id));
select is(claim ->> 'address', '+442079460123', 'a claim has the address') from claims
where name = 'sms';
select is(claim ->> 'template', 'alert_sos', 'a claim has the template') from claims
where name = 'sms';
select is(claim -> 'parameters' ->> 'from_name', 'Zoë', 'a claim has the template''s parameters') from claims
where name = 'sms';
select is(claim -> 'parameters' ->> 'note', 'by the river', 'a claim has the walker''s note') from claims
where name = 'sms';
select matches(claim -> 'parameters' ->> 'link', '^http://127.0.0.1:18000/alert#[\w-]{43}$', 'a claim has a link') from claims
where name = 'sms';
select is(
    (claim ->> 'idempotency_key')::uuid, (pg_temp.delivery('sms')).delivery_id, 'the idempotency key is the id of the delivery'
) from claims
where name = 'sms';
select is(claim ->> 'attempts', '1', 'the first claim is attempt 1') from claims
where name = 'sms';
select is(tasks.claim_delivery((pg_temp.delivery('sms')).delivery_id)::text, null, 'a delivery cannot be claimed again during its lease');
select is(tasks.claim_delivery(gen_random_uuid())::text, null, 'an unknown delivery cannot be claimed');
reset role;
select is_empty(
    $$select d from core.due_deliveries(10) as d where d = (pg_temp.delivery('sms')).delivery_id$$, 'the sweep skips a claimed delivery'
);
select isnt_empty(
    $$select d from core.due_deliveries(10) as d where d = (pg_temp.delivery('email')).delivery_id$$,
    'the sweep finds unclaimed deliveries'
);
select is(
    (
        select count(*) from core.alert_links as l
        where l.delivery_id = (pg_temp.delivery('sms')).delivery_id
    ), 1::bigint,
    'claiming a delivery stores one row for its link in core.alert_links'
);

-- The worker dies, and another takes over.
select pg_temp.lapse();
set local role worker;
insert into claims values ('sms again', tasks.claim_delivery((pg_temp.delivery('sms')).delivery_id));
select is(claim ->> 'attempts', '2', 'after the lease another worker claims it, as the second attempt') from claims
where name = 'sms again';
select is(
    tasks.note_sent(pg_temp.claim_id('sms'), 'twilio', 'SM1'), false,
    'note_sent returns false to the first worker, which has lost the lease'
);
select is((pg_temp.delivery('sms')).state, 'queued', 'a report from the worker that lost the lease changes nothing');
select is(
    tasks.note_sent(pg_temp.claim_id('sms again'), 'twilio', 'SM1'), true,
    'the second worker can record the delivery as sent'
);
select is(
    tasks.note_sent(pg_temp.claim_id('sms again'), 'twilio', 'SM1'), true,
    'recording the delivery as sent a second time also succeeds'
);
select is((pg_temp.delivery('sms')).state, 'sent', 'the state is "sent" after note_sent');
select is(pg_temp.events(), '{sent}', 'the alert''s event ledger has the event "sent" only once');
select is(tasks.claim_delivery((pg_temp.delivery('sms')).delivery_id)::text, null, 'a sent delivery cannot be claimed');

-- The provider reports the status of the message by callback.
reset role;
set local role authenticator;
select is(tasks.note_provider_status('twilio', 'SM2', 'delivered'), false, 'note_provider_status returns false for an unknown message');
select is(tasks.note_provider_status('twilio', 'SM1', 'read'), true, 'a report of the status "read" is accepted');
select is(tasks.note_provider_status('twilio', 'SM1', 'delivered'), true, 'a report of "delivered" that arrives after "read" is accepted');
select is(tasks.note_provider_status('twilio', 'SM1', 'read'), true, 'a duplicate report is accepted');
select is(tasks.note_provider_status('twilio', 'SM1', 'failed'), true, 'a report of "failed" that arrives after "read" is accepted');
select is((pg_temp.delivery('sms')).state, 'read', 'late and duplicate provider reports leave the state at "read"');
select isnt((pg_temp.delivery('sms')).delivered_at, null, 'a read message also counts as delivered');
select is(pg_temp.events(), '{sent,read}', 'the ledger has the events "sent" and "read" once each');
select throws_ok($$select tasks.claim_delivery(gen_random_uuid())$$, '42501', null, 'the API''s login role cannot claim deliveries');

-- An attempt fails and is retried.
reset role;
select set_config('tests.queued', tests.queued('alarm')::text, true);
set local role worker;
insert into claims values ('email', tasks.claim_delivery((pg_temp.delivery('email')).delivery_id));
select is(
    tasks.note_failed(pg_temp.claim_id('email'), 'HTTP 429', 30, false), true,
    'a failure is recorded'
);
select is((pg_temp.delivery('email')).state, 'queued', 'a failed delivery is queued again');
select cmp_ok(
    (pg_temp.delivery('email')).next_attempt_at, '>', clock_timestamp() + interval '29 s', 'the retry waits for the delay that the provider asked for'
);
select is(tests.queued('alarm'), current_setting('tests.queued')::bigint + 1, 'a task is queued for the retry');
select is(
    tasks.note_failed(pg_temp.claim_id('email'), 'again', null, false), false,
    'a second failure cannot be recorded under the same claim'
);
select is(tasks.claim_delivery((pg_temp.delivery('email')).delivery_id)::text, null, 'the retry cannot be claimed early');
reset role;
select pg_temp.lapse();
update core.alert_deliveries as d set attempts = p.attempts - 1
from core.delivery_policies as p
where d.channel = 'email' and p.channel = 'email';
set local role worker;
select ok(
    tasks.note_failed(
        (tasks.claim_delivery((pg_temp.delivery('email')).delivery_id) ->> 'claim_id')::uuid, 'HTTP 500', null, false
    ),
    'the last attempt fails'
);
reset role;
select results_eq(
    'select channel, error, attempts from ops.dead_letters', $$values ('email', 'HTTP 500', 8::smallint)$$,
    'a delivery whose last attempt failed is listed in ops.dead_letters'
);
select is(pg_temp.events(), '{sent,read,failed,failed}', 'the ledger has each failed attempt');
select is_empty('select * from ops.verify_alert_chain()', 'the ledger''s hash chain is intact');

-- An operator replays the dead letter.
set local role operator;
select is(ops.replay_dead_letter((pg_temp.delivery('email')).delivery_id), true, 'an operator can replay a dead letter');
reset role;
set local role worker;
insert into claims values ('faster', tasks.claim_delivery((pg_temp.delivery('email')).delivery_id));
select is(claim ->> 'attempts', '2', 'a replay counts as a retry, so the worker checks with the provider first') from claims
where name = 'faster';

-- The provider's callback comes before the worker has recorded the message as sent.
reset role;
set local role authenticator;
select is(
    tasks.note_provider_status('mail', 'M1', 'delivered', (pg_temp.delivery('email')).delivery_id), true,
    'a callback finds the message by its idempotency key'
);
reset role;
set local role worker;
select is((pg_temp.delivery('email')).state, 'delivered', 'the message is delivered before its worker has recorded it as sent');
select is(
    tasks.note_sent(pg_temp.claim_id('faster'), 'mail', 'M1'), true,
    'note_sent still succeeds when it comes after the callback'
);
select is(
    pg_temp.events(), '{sent,read,failed,failed,replayed,sent,delivered}', 'note_sent after the callback adds no second "sent" event to the ledger'
);
reset role;

-- The contact unsubscribes a browser from push notifications while a delivery to that browser is queued.
update core.alert_deliveries set
    state = 'queued', claimed_until = null, next_attempt_at = clock_timestamp(), endpoint_id = gen_random_uuid()
where channel = 'email';
set local role worker;
select is(
    tasks.claim_delivery((pg_temp.delivery('email')).delivery_id)::text, null, 'a delivery to a browser that was removed cannot be claimed'
);
reset role;
select is((pg_temp.delivery('email')).state, 'cancelled', 'that delivery is cancelled');

-- A browser is unregistered if its push service reports that the subscription is gone. A webhook that fails in the same
-- way stays registered, because it may only be misconfigured.
insert into core.notification_endpoints (endpoint_id, user_id, channel, url, p256dh, auth, secret) values
(gen_random_uuid(), '00000000-0000-4000-8000-000000000009', 'web_push', 'https://x.example/push', 'key', 'key', null),
(gen_random_uuid(), '00000000-0000-4000-8000-000000000009', 'webhook', 'https://x.example/hook', null, null, 'secret');
insert into
    core.alert_deliveries (
        delivery_id, alert_id, contact_id, channel, address, address_digest, language, tier, due_at, next_attempt_at,
        claim_id, claimed_until, attempts, endpoint_id, from_name
    )
select
    gen_random_uuid(),
    '00000000-0000-7000-8000-000000000001',
    gen_random_uuid(),
    e.channel,
    e.url,
    '',
    'en',
    1,
    now(),
    now(),
    gen_random_uuid(),
    now() + interval '1 hour',
    1,
    e.endpoint_id,
    'Zoë'
from core.notification_endpoints as e;
select set_config('tests.claims', (
    select string_agg(d.claim_id::text, ' ') from core.alert_deliveries as d
    where d.endpoint_id in (select e.endpoint_id from core.notification_endpoints as e)
), true);
set local role worker;
select ok(bool_and(tasks.note_failed(c.claim_id::uuid, 'endpoint gone', null, true)), 'a final failure is recorded for the delivery to the browser and for the delivery to the webhook')
from unnest(string_to_array(current_setting('tests.claims'), ' ')) as c (claim_id);
reset role;
select is((select array_agg(e.channel) from core.notification_endpoints as e), '{webhook}', 'the browser is unregistered, and the webhook stays registered');

-- Old inbox entries and alert links are deleted.
update core.alert_links set made_at = now() - interval '31 days';
insert into core.inbox_entries (user_id, sequence, alert_id, event, message, told_at)
select
    gen_random_uuid(),
    n,
    gen_random_uuid(),
    'raised',
    '{}',
    now() - make_interval(days => 28 + n)
from generate_series(1, 4) as n;
select set_config('tests.links', (select count(*) from core.alert_links)::text, true);
set local role worker;
select is(
    tasks.tidy(100), current_setting('tests.links')::integer + 2, 'inbox entries and links are deleted after 30 days'
);
select is(tasks.tidy(100), 0, 'a second cleanup deletes nothing');
reset role;
select is((select min(e.told_at) > now() - interval '31 days' from core.inbox_entries as e), true, 'newer entries remain');
