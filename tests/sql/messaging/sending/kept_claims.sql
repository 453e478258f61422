-- Tests that a worker can renew its lease on a delivery or message while sending is slow, for example because the mail
-- server scans each e-mail.
select plan(8);

create function pg_temp.lapse() returns void language sql security definer set search_path = core, public as $$
update core.alert_deliveries set claimed_until = clock_timestamp() - interval '1 s';
update core.outbound_messages set claimed_until = clock_timestamp() - interval '1 s'
$$;

select tests.raise_sos_to('Ben', 'email', 'ben@mail.example');

set local role worker;
select set_config('tests.claims', array[
    tasks.claim_delivery((tests.email_delivery()).delivery_id) ->> 'claim_id',
    tasks.claim_message((tests.message_to_ben()).message_id) ->> 'claim_id'
]::text, true);
select pg_temp.lapse();
select tasks.keep_claims(current_setting('tests.claims')::uuid[]);
select is(tasks.claim_delivery((tests.email_delivery()).delivery_id)::text, null, 'a delivery with a renewed lease cannot be claimed');
select is(tasks.claim_message((tests.message_to_ben()).message_id)::text, null, 'a message with a renewed lease cannot be claimed');
select ok(tasks.note_sent((current_setting('tests.claims')::uuid[])[1], 'smtp', 'M1'), 'the worker that renewed the lease can record the delivery as sent');

select pg_temp.lapse();
select isnt(tasks.claim_message((tests.message_to_ben()).message_id)::text, null, 'another worker claims the message once renewals stop');
select tasks.keep_claims(current_setting('tests.claims')::uuid[], '1 day');
select is((tests.email_delivery()).state, 'sent', 'renewing the lease of a delivery that is already sent does not change its state');
select cmp_ok((tests.email_delivery()).claimed_until, '<', clock_timestamp(), 'the lease of a delivery that is already sent is not extended');
select cmp_ok(
    (tests.message_to_ben()).claimed_until, '<', clock_timestamp() + interval '1 minute', 'a renewal does not change another worker''s lease'
);
reset role;
set local role authenticator;
select throws_ok($$select tasks.keep_claims('{}')$$, '42501', null, 'the API''s login role cannot renew leases');
reset role;
