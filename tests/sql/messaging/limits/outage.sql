-- Many phones fall silent at once. Their messages wait for the sender, and hold up no call for help.
select plan(21);
insert into core.users (user_id, phone, phone_verified_at, password_hash, language)
select
    tests.id(w),
    '+442079460' || w || '0',
    now(),
    '$argon2id$',
    'en'
from generate_series(10, 39) as w;
insert into core.contacts (contact_id, user_id, name, from_name, channel, address, language, priority, state)
select
    gen_random_uuid(),
    tests.id(w),
    'Sam',
    'Ann',
    'sms',
    '+442079460' || w || '1',
    'en',
    1,
    'accepted'
from generate_series(10, 49) as w;
insert into ops.senders (channel, provider, per_second) values ('sms', 'acme', 1), ('voice', 'acme', 1);

create function pg_temp.watch(n integer) returns void language sql as $$
select tests.authenticate_as(tests.id(n));
select api.start_journey(tests.id(n), -77.03, 38.9), api.watch_journey(tests.id(n), check_in_every => '10 minutes');
reset role
$$;
-- Let every watch take its next step.
create function pg_temp.step() returns void language sql as $$
update core.watches set
    starts_at = now() - interval '1 hour', state_since = now() - interval '1 hour', next_look_at = now();
select tasks.sweep_journeys();
select tasks.sound_alarm() from core.watches
$$;
create function pg_temp.raise(n integer) returns void language sql as $$
select core.raise_alert(tests.id(n), tests.id(n), null, 'sos', 1, 1, null, false, false)
$$;
-- List whom the sender of SMS has planned for, as the last digits of their numbers.
create function pg_temp.planned() returns text[] language sql as $$
select array_agg(right(b.address, 3) order by s.starts_at)
from core.send_slots as s inner join core.backlog as b using (message_id)
where s.channel = 'sms'
$$;
create function pg_temp.sweep_when_idle() returns void language sql as $$
delete from core.send_slots;
update core.sender_schedules set free_at = clock_timestamp();
select tasks.nudge(100)
$$;
create function pg_temp.waiting() returns text[] language sql as $$
select array_agg(k.name order by k.name) from (
    select concat_ws(' ', count(*), template, parameters #>> '{event,event}') as name
    from core.outbound_messages where status = 'queued' group by template, parameters #>> '{event,event}'
) as k
$$;
create function pg_temp.said() returns text language sql as $$
select string_agg(says || ' ' || remedy, ' ') from ops.verdict() where concern in ('undelivered_alerts', 'workers', 'messages')
$$;

select pg_temp.watch(w) from generate_series(10, 39) as w;
select pg_temp.step();
select is(pg_temp.waiting(), '{30 pre_warning late}', 'every walker is owed a warning');
select is(tests.queued('alarm'), 1::bigint, 'only the first of them costs a task');
select tasks.nudge(100);
select is(tests.queued('alarm'), 1 + (select count(*) from core.send_slots), 'the others get theirs with their slots');

update core.watches set state = 'active'
where user_id = (
    select m.user_id from core.send_slots as s inner join core.outbound_messages as m using (message_id)
    order by s.starts_at
    limit 1
);
select tasks.claim_message(message_id) from core.send_slots
order by starts_at
limit 1;
select isnt_empty(
    'select from core.send_slots inner join core.backlog using (message_id) where starts_at <= clock_timestamp()',
    'if a warning is over by its slot, the next one takes that slot'
);

create function pg_temp.send_first() returns void language sql as $$
select tasks.note_message_sent((tasks.claim_message(s.message_id) ->> 'claim_id')::uuid, 'acme', s.message_id::text)
from (select message_id from core.send_slots order by starts_at limit 1) as s
$$;
select pg_temp.sweep_when_idle();
update core.send_slots set starts_at = starts_at - interval '1.5 seconds';
update core.sender_schedules set free_at = free_at - interval '1.5 seconds';
select pg_temp.send_first();
select cmp_ok(
    min(starts_at), '>', clock_timestamp() + interval '1 second',
    'after a late message, the next one does not go to wait at the provider'
) from core.send_slots;

select pg_temp.sweep_when_idle();
delete from core.send_slots
where starts_at > clock_timestamp();
update core.sender_schedules set free_at = clock_timestamp() + interval '2 seconds';
select pg_temp.send_first();
select isnt_empty('select from core.send_slots', 'the sender goes on without a sweep');

delete from core.send_slots;
update core.sender_schedules set free_at = clock_timestamp();
update core.watches set state = 'active'
where user_id <> (
    select m.user_id from core.outbound_messages as m
    where m.status = 'queued'
    order by m.next_attempt_at desc
    limit 1
);
select core.assign_slots(s) from core.senders as s;
select is(cardinality(pg_temp.planned()), 1, 'outdated warnings do not keep it from a current one');

delete from core.outbound_messages;
update core.watches set state = 'active';
select pg_temp.step();

select tests.authenticate_as(tests.id(39));
select api.check_in(tests.id(39));
reset role;
select pg_temp.sweep_when_idle();
select is(pg_temp.waiting(), '{29 pre_warning late}', 'a warning that she has answered is dropped');
delete from core.watches
where journey_id = tests.id(39);
update core.outbound_messages set status = 'sent'
where user_id between tests.id(10) and tests.id(36);
select pg_temp.step();
select pg_temp.sweep_when_idle();
select set_has(
    'select unnest(pg_temp.planned())', $$values ('370'), ('380')$$, 'whoever has had no warning keeps her place'
);
select is(
    pg_temp.waiting(), '{29 pre_warning overdue,29 warning_call overdue}', 'the second warning replaces the first'
);

update core.outbound_messages set next_attempt_at = next_attempt_at - interval '2 minutes';
select alike(
    pg_temp.said(), '%sender acme (sms), which is limited to a rate of 1 a second: warnings to walkers (29)%ops.senders%',
    'the verdict names the rate, and what waits'
);
select doesnt_match(pg_temp.said(), 'worker-|odes', 'it blames neither workers nor codes');
update core.sender_schedules set free_at = now() - interval '1 minute';
select alike(
    pg_temp.said(), '%Messages are late: warnings to walkers (58)%worker-alarm%',
    'if nobody gives out slots, the workers are the cause'
);

update core.outbound_messages set not_after = now()
where channel = 'voice';
select pg_temp.step();
select pg_temp.sweep_when_idle();
select is(pg_temp.waiting(), '{29 own_alarm_raised alarm}', 'the notice of the alarm replaces the warnings');
select alike(pg_temp.said(), '%Messages by voice that expired%: 29.%', 'the operator learns of those that expired');
select is(cardinality(pg_temp.planned()), 2, 'two alarms have slots');

select
    pg_temp.raise(41),
    pg_temp.raise(42);
select tasks.claim_deliveries(delivery_id) from core.alert_deliveries
where alert_id = tests.id(41);
select is((pg_temp.planned())[2], '411', 'a call for help takes the slot of an alarm that has not begun');

select pg_temp.sweep_when_idle();
select tasks.note_failed((tasks.claim_delivery(delivery_id) ->> 'claim_id')::uuid, 'HTTP 500', null, false)
from core.alert_deliveries
where alert_id = tests.id(41);
update core.alert_deliveries set next_attempt_at = now()
where alert_id = tests.id(41);
select pg_temp.sweep_when_idle();
select is(pg_temp.planned(), '{421,411}', 'its retry follows the other calls, and still goes before the alarms');

delete from core.senders;
select pgmq.purge_queue('alarm');
update core.alert_deliveries set next_attempt_at = now() - interval '5 seconds';
select core.enqueue_task('alarm', 'send_message', '[]', '-1 minute') from generate_series(1, 3);
select tasks.nudge(3);
select is(
    (
        select count(*) from pgmq.q_alarm
        where message #> '{properties,priority}' = '0'
    ), 2::bigint,
    'the lost task of a call for help is replaced although the queue is long'
);
select alike(pg_temp.said(), '%Nobody takes tasks from the queue alarm%', 'a queue that nobody reads is named');
select pgmq.read('alarm', 30, 1);
select alike(pg_temp.said(), '%workers of the queue alarm are behind%', 'and one that is merely slow is told apart');
