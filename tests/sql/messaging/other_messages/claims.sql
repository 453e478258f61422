-- Tests how workers claim and send messages that contain a secret code or link. The secret is deleted once the message
-- is sent or has expired.
select plan(15);

create function pg_temp.message() returns core.outbound_messages language sql security definer
set search_path = core, public as $$
select m.* from core.outbound_messages as m order by m.message_id desc limit 1
$$;
create function pg_temp.request() returns void language sql security definer set search_path = core, public as $$
select core.enqueue_message(null, 'sms', '+442079460123', 'verify', 'en', '{"code": "123456"}')
$$;

select pg_temp.request();
select is((select count(*) from pgmq.q_default), 1::bigint, 'queueing a message also queues the task that sends it');
create temporary table claims (claim json);
grant all on claims to public;
set local role worker;
insert into claims values (tasks.claim_message((pg_temp.message()).message_id));
select is(claim ->> 'address', '+442079460123', 'a claim has the address') from claims;
select is(claim -> 'parameters' ->> 'code', '123456', 'a claim has the template''s parameters') from claims;
select is(tasks.claim_message((pg_temp.message()).message_id)::text, null, 'a claimed message cannot be claimed again');
select ok(
    tasks.note_message_failed((claim ->> 'claim_id')::uuid, 'HTTP 500', 60, false), 'a failure is recorded'
) from claims;
select is((pg_temp.message()).status, 'queued', 'a failed message is queued again');
select cmp_ok((pg_temp.message()).next_attempt_at, '>', clock_timestamp() + interval '59 s', 'the retry waits for the requested delay');
reset role;
update core.outbound_messages set next_attempt_at = clock_timestamp();
set local role worker;
delete from claims;
insert into claims values (tasks.claim_message((pg_temp.message()).message_id));
select ok(tasks.note_message_sent((claim ->> 'claim_id')::uuid, 'twilio', 'SM1'), 'the retry is recorded as sent') from claims;
select is((pg_temp.message()).parameters, '{}', 'the code is deleted from a sent message');
select is((pg_temp.message()).status, 'sent', 'a sent message has the status "sent"');
reset role;

-- A message expires before a worker claims it.
select pg_temp.request();
update core.outbound_messages set not_after = clock_timestamp()
where status = 'queued';
set local role worker;
select is(tasks.claim_message((pg_temp.message()).message_id)::text, null, 'an expired message is not sent');
select is((pg_temp.message()).status, 'failed', 'an expired message has the status "failed"');
select is((pg_temp.message()).parameters, '{}', 'the code is deleted from an expired message');
select is(tasks.nudge(10), 0, 'the sweep for due messages (tasks.nudge) does not requeue an expired message');
reset role;

-- The task of a warning to a walker is lost while a long queue of verification codes waits.
select pg_temp.request() from generate_series(1, 2);
select core.enqueue_message(null, 'sms', '+442079460124', 'verify', 'en', '{"code": "123456", "event": {}}', 'codes');
delete from pgmq.q_alarm;
set local role worker;
select tasks.nudge(1);
reset role;
select is((select count(*) from pgmq.q_alarm), 1::bigint, 'the sweep requeues a warning on the alarm queue, ahead of the codes');
