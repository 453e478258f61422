-- If the provider rejects a message because of a problem with our account, such as no credit, the rejection does not
-- count against the message's limit of attempts. The message is retried with a backoff for up to a day.
select plan(10);

create function pg_temp.sms() returns core.alert_deliveries language sql as $$
select d.* from core.alert_deliveries as d where d.channel = 'sms' and d.tier = 1
$$;
create function pg_temp.claim() returns uuid language sql as $$
update core.alert_deliveries set next_attempt_at = clock_timestamp() where delivery_id = (pg_temp.sms()).delivery_id;
select (tasks.claim_delivery((pg_temp.sms()).delivery_id) ->> 'claim_id')::uuid
$$;
create function pg_temp.reject_after(p_waited interval) returns integer language sql as $$
update core.alert_deliveries set queued_at = now() - p_waited, due_at = now() - p_waited
where delivery_id = (pg_temp.sms()).delivery_id;
select tasks.note_failed(pg_temp.claim(), 'no credit', 60, false, true);
select round(extract(epoch from (pg_temp.sms()).next_attempt_at - clock_timestamp()) / 60)::integer
$$;
create function pg_temp.reject_by_callback(p_id text) returns boolean language sql as $$
select tasks.note_sent(pg_temp.claim(), 'twilio', p_id);
select tasks.note_provider_status('twilio', p_id, 'failed', null, 'not registered', 60, true)
$$;
create function pg_temp.reject_invitation() returns boolean language sql as $$
update core.outbound_messages set next_attempt_at = clock_timestamp();
select tasks.note_message_failed((tasks.claim_message(m.message_id) ->> 'claim_id')::uuid, 'no credit', 60, false, true)
from core.outbound_messages as m
$$;

select tests.raise_sos_to('Mum', 'sms', '+442079460123');

select is(max(pg_temp.reject_after('0')), 1, 'a new message is retried after a minute') from generate_series(1, 20);
select is(((pg_temp.sms()).state, (pg_temp.sms()).attempts)::text, '(queued,0)', 'after 20 rejections for an account problem the delivery is still queued, with no attempt counted');
select is(count(*), 1::bigint, 'the ledger records the problem once') from core.alert_events
where event = 'failed';
select is(pg_temp.reject_after('30 minutes'), 3, 'the backoff grows with the age of the message');
select is(pg_temp.reject_after('23 hours'), 5, 'the backoff is capped at longest_retry_after');

select count(pg_temp.reject_by_callback('SM' || n)) from generate_series(1, 20) as n;
select is(((pg_temp.sms()).state, (pg_temp.sms()).attempts)::text, '(queued,0)', 'account problems that the provider reports by callback do not count as attempts');

select pg_temp.reject_after('25 hours');
select is((select error from ops.dead_letters), 'no credit', 'after a day of account problems the delivery is given up and listed in ops.dead_letters');

select count(pg_temp.reject_invitation()) from generate_series(1, 20);
select is((select (status, attempts)::text from core.outbound_messages), '(queued,0)', 'account problems do not count as attempts for a contact invitation');
update core.outbound_messages set not_after = clock_timestamp() + interval '30 seconds';
select ok(pg_temp.reject_invitation(), 'a rejection is recorded for an invitation that expires in 30 seconds');
select is((select (status, error)::text from core.outbound_messages), '(failed,"no credit")', 'an invitation that would expire before its retry is marked as failed, with the provider''s error');
