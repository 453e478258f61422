-- A message with several providers goes to the next one if the first refuses it or gives no receipt in time.
select plan(27);

create function pg_temp.sms() returns core.alert_deliveries language sql as $$
select d.* from core.alert_deliveries as d where d.channel = 'sms' and d.tier = 1 and d.kind = 'alert'
$$;
-- Claims the SMS as a worker with these providers does, and returns its plan.
create function pg_temp.claim(p_providers text[] default '{a,b}', p_with_receipts text[] default '{a,b}') returns json language sql as $$
update core.alert_deliveries set next_attempt_at = clock_timestamp() where delivery_id = (pg_temp.sms()).delivery_id;
select tasks.plan_providers((tasks.claim_delivery((pg_temp.sms()).delivery_id) ->> 'claim_id')::uuid, p_providers, p_with_receipts)
$$;
create function pg_temp.accept(p_provider text) returns boolean language sql as $$
select tasks.note_sent((pg_temp.sms()).claim_id, p_provider, p_provider || '-1', 1)
$$;
create function pg_temp.report(p_provider text, p_status text, p_retry_after_s float8 default null) returns text language sql as $$
select tasks.note_provider_status(p_provider, p_provider || '-1', p_status, (pg_temp.sms()).delivery_id, null, p_retry_after_s);
select (pg_temp.sms()).state
$$;
create function pg_temp.state_after(p_time interval) returns text language sql as $$
select tasks.resend_unconfirmed(clock_timestamp() + p_time) from generate_series(1, 3);
select (pg_temp.sms()).state
$$;
create function pg_temp.start_over() returns void language sql as $$
delete from core.delivery_providers;
update core.alert_deliveries set state = 'queued', attempts = 0, is_dead = false, claimed_until = null, provider = null, provider_id = null
where delivery_id = (pg_temp.sms()).delivery_id
$$;

select tests.raise_sos_to('Mum', 'sms', '+442079460123');

select
    pg_temp.claim(),
    pg_temp.accept('a');
select is(pg_temp.state_after('55 s'), 'sent', 'a provider has a minute for its receipt');
select is(pg_temp.state_after('61 s'), 'queued', 'without a receipt the message is queued again');
select is(pg_temp.report('a', 'sent'), 'queued', 'a late "sent" does not stop the next provider');
select is(pg_temp.claim() ->> 'providers', '["b"]', 'only the next provider gets it');
select pg_temp.accept('b');
select is(pg_temp.state_after('1 hour'), 'sent', 'after the last provider nothing is sent again');
select is(
    array_agg(event || ' ' || (content ->> 'provider') order by number), '{sent a,failed a,sent b}', 'the ledger names each provider'
) from core.alert_events
where content ? 'provider';
select is(array_agg(provider order by provider), '{a,b}', 'both providers are charged') from core.message_spending('-infinity')
where is_alert;
select is(pg_temp.report('a', 'failed'), 'sent', 'a late failure of the first provider does not undo the second');
select is(pg_temp.report('a', 'delivered'), 'delivered', 'a late receipt of the first provider counts');

select
    pg_temp.start_over(),
    pg_temp.claim(),
    pg_temp.accept('a'),
    pg_temp.report('a', 'delivered');
select is(pg_temp.state_after('1 hour'), 'delivered', 'a delivered message is not sent again');

select
    pg_temp.start_over(),
    pg_temp.claim('{a,b}', '{b}'),
    pg_temp.accept('a');
select is(pg_temp.state_after('1 hour'), 'sent', 'a provider without receipts is trusted');

select
    pg_temp.start_over(),
    tasks.claim_delivery((pg_temp.sms()).delivery_id),
    pg_temp.accept('a');
select is(pg_temp.state_after('1 hour'), 'sent', 'an only provider never gets a message twice');

select
    pg_temp.start_over(),
    pg_temp.claim(),
    pg_temp.report('a', 'sent');
select is(pg_temp.state_after('61 s'), 'queued', 'a receipt is awaited even if the worker died before its report');

select
    pg_temp.start_over(),
    pg_temp.claim(),
    pg_temp.accept('a');
select is(pg_temp.report('a', 'failed'), 'queued', 'a message that the first provider could not deliver is queued again');
select ok((pg_temp.sms()).next_attempt_at < clock_timestamp() + interval '1 s', 'it is due within a second');
select
    pg_temp.claim(),
    pg_temp.accept('b');
select is(pg_temp.report('b', 'failed'), 'failed', 'the failure of the last provider is final');
select ops.replay_dead_letter((pg_temp.sms()).delivery_id);
select is(pg_temp.claim() ->> 'providers', '["a","b"]', 'a replayed dead letter goes to every provider again');

select
    pg_temp.accept('a'),
    pg_temp.report('a', 'failed', 60);
select is(pg_temp.claim() ->> 'providers', '["b","a"]', 'a provider that reported a temporary failure comes last');
select pg_temp.accept('b');
select is(pg_temp.report('b', 'failed'), 'queued', 'it still gets another attempt if the others fail');

select
    pg_temp.start_over(),
    pg_temp.claim();
select
    tasks.note_provider_failed((pg_temp.sms()).claim_id, 'a', 'barred', true),
    tasks.note_failed((pg_temp.sms()).claim_id, 'b is down', null, false);
select is(pg_temp.claim() ->> 'providers', '["b"]', 'a provider that has refused is not asked again');

select
    pg_temp.start_over(),
    pg_temp.claim(),
    pg_temp.accept('a');
select is(pg_temp.report('a', 'blocked'), 'failed', 'a STOP in a receipt is final');
select
    pg_temp.start_over(),
    tasks.note_blocked_number('+442079460123', '+15005550006');
select is(pg_temp.claim() ->> 'blocked_sender', '+15005550006', 'the worker learns of an earlier STOP');

select
    pg_temp.accept('a'),
    tasks.take_reply('a', '+442079460123', 'OK', 'reply-1'),
    tasks.take_reply('a', '+442079460123', 'OK', 'reply-1');
select is(pg_temp.state_after('1 hour'), 'acknowledged', 'an acknowledged message is not sent again');
select is(count(*), 1::bigint, 'a repeated reply is answered once') from pgmq.q_alarm
where message::text like '%confirm_reply%';

select
    pg_temp.start_over(),
    pg_temp.claim(),
    pg_temp.accept('a');
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.resolve_alert('00000000-0000-7000-8000-000000000001');
reset role;
select is(pg_temp.state_after('1 hour'), 'sent', 'a call for help is not sent again after the alert has ended');

update core.alert_deliveries set provider = 'b'
where delivery_id = (pg_temp.sms()).delivery_id;
select tasks.escalate();
select is(
    tasks.plan_providers((tasks.claim_delivery(delivery_id) ->> 'claim_id')::uuid, '{a,b}', '{a,b}') ->> 'providers',
    '["b","a"]', 'the all-clear avoids a provider that accepted the alarm and did not deliver it'
) from core.alert_deliveries
where channel = 'sms' and kind = 'resolved';

select is(count(tasks.note_reply('a', '+442079460123', 'I am driving', null, 'auto-' || n)), 5::bigint, 'an automatic reply starts no endless exchange')
from generate_series(1, 9) as n;
