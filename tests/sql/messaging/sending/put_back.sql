-- A worker can requeue a claimed delivery or message without calling the provider, for example while the provider is
-- down. This never counts against the limit of attempts, however often it happens.
select plan(11);

create function pg_temp.pass() returns void language sql security definer set search_path = core, public as $$
update core.alert_deliveries set next_attempt_at = next_attempt_at - interval '1 minute';
update core.outbound_messages set next_attempt_at = next_attempt_at - interval '1 minute'
$$;

select tests.raise_sos_to('Ben', 'email', 'ben@mail.example');
select set_config('tests.queued', tests.queued('alarm')::text, true);

set local role worker;
create temporary table claims as select tasks.claim_delivery((tests.email_delivery()).delivery_id) as claim;
select ok(tasks.put_back((claim ->> 'claim_id')::uuid, 'smtp is down', 2), 'a delivery is requeued') from claims;
select is(tasks.put_back((claim ->> 'claim_id')::uuid, 'smtp is down', 2), false, 'a claim is requeued only once') from claims;
select is((tests.email_delivery()).error, 'smtp is down', 'the reason for requeuing is stored as the delivery''s error');
select is(tests.queued('alarm'), current_setting('tests.queued')::bigint + 1, 'a new task is queued for a requeued delivery');
select is(tasks.claim_delivery((tests.email_delivery()).delivery_id)::text, null, 'a requeued delivery cannot be claimed early');
select pg_temp.pass();
select ok(bool_and(tasks.put_back((tasks.claim_delivery((tests.email_delivery()).delivery_id) ->> 'claim_id')::uuid, 'smtp is down', 0)), 'a delivery can be requeued 30 times')
from generate_series(1, 30);
select is(tasks.claim_delivery((tests.email_delivery()).delivery_id) ->> 'attempts', '1', 'after 30 requeues the next attempt is still the first');

select ok(bool_and(tasks.put_back((tasks.claim_message((tests.message_to_ben()).message_id) ->> 'claim_id')::uuid, 'smtp is down', 0)), 'a message that is not an alert, here an invitation, can be requeued 30 times')
from generate_series(1, 30);
select is(tasks.claim_message((tests.message_to_ben()).message_id) ->> 'attempts', '1', 'after 30 requeues the message''s next attempt is still the first');
select is(tasks.put_back(gen_random_uuid(), 'x', 0), false, 'put_back returns false for an unknown claim');
reset role;
set local role authenticator;
select throws_ok($$select tasks.put_back(gen_random_uuid(), 'x', 0)$$, '42501', null, 'the API''s login role cannot requeue a delivery or message');
reset role;
