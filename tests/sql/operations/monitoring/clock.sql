-- Steps of the primary's clock. A test cannot set that clock, so it moves the stored times the other way.
select plan(24);
create temporary sequence walks;
select tests.sign_up_zoe();
select tests.name_contacts();
reset role;

create function pg_temp.step(p_by interval) returns void language sql as $$
update core.clock set read_at = clock_timestamp() - p_by, leapt_to = leapt_to - p_by;
$$;
create function pg_temp.is_in(p_at timestamptz, p_wait interval) returns boolean language sql as $$
select p_at - p_wait between now() - interval '1 second' and clock_timestamp() + interval '1 second'
$$;

select tasks.nudge(10);
select is(ops.clock_step(), null, 'the first reading is no step');
select is(ops.believed_now(), now(), 'without a leap, the clock is believed');

-- Zoe is walking, and has a countdown running, when the clock is set back by an hour.
select tests.set_off(1000);
select tests.zoe();
select api.raise_sos(tests.id(1), countdown_s => 30);
reset role;
update core.alerts set raised_at = raised_at - interval '2 hours', due_at = due_at + interval '1 hour';
update core.owed_messages set due_at = due_at + interval '1 hour';
update core.watches set created_at = now() - interval '2 hours', expected_at = now() + interval '80 minutes';
update core.outbound_messages set
    status = 'queued', created_at = now() + interval '1 hour', next_attempt_at = now() + interval '61 minutes';
select pg_temp.step('-1 hour');
select alike(ops.clock_step(), '%was set back by 59 minutes. Timers wait%', 'a step is named before a worker sees it');
select tasks.nudge(10);
select alike(ops.clock_step(), '%was set back by 59 minutes at %', 'and afterwards');
select ok(pg_temp.is_in(due_at, '30 seconds'), 'a countdown keeps its length')
from core.owed_messages
where kind = 'tier';
select ok(pg_temp.is_in(due_at, '24 hours'), 'an alert lapses neither later nor sooner than after a day')
from core.owed_messages
where kind = 'lapse';
select ok(pg_temp.is_in(expected_at, '20 minutes'), 'a walker has as long as before') from core.watches;
select ok(bool_and(pg_temp.is_in(next_attempt_at, '1 minute')), 'a retry keeps its delay') from core.outbound_messages;

-- A watch and an alert that begin between a step and the next sweep already go by the new time.
update core.watches set created_at = now();
update core.alerts set raised_at = now();
create temporary view timers as
select expected_at from core.watches
union all
select due_at from core.owed_messages;
create temporary table planned as table timers;
select pg_temp.step('-45 days');
select tasks.nudge(10);
select bag_eq('table timers', 'table planned', 'what has begun since the step is not moved');
select is((select count(*) from pgmq.q_bulk), 1::bigint, 'the partitions of another date are made at once');

-- The clock leaps ahead by 45 days.
update core.watches set created_at = now() - interval '45 days', expected_at = now() - interval '45 days';
update core.watches set starts_at = created_at, state_since = created_at;
update core.owed_messages set due_at = now() - interval '44 days'
where kind = 'lapse';
update core.outbound_messages set created_at = now() - interval '45 days', status = 'sent';
select core.make_period('core.journey_points', date_trunc('day', now() - interval '45 days', 'UTC'), '{}');
select pg_temp.step('45 days');
select is_empty('select from ops.partition_periods where is_due', 'no period is due, even before the next sweep');
select tasks.nudge(10);
select alike(ops.clock_step(), '%has leapt ahead by 45 days%', 'the leap is named');
select is_empty('select from ops.partition_periods where is_due', 'no period is due after that sweep');
select is(ops.expire(100, 'messages'), 0, 'no row expires');
select core.note_periods('core.journey_points');
select is(core.retirement_obstacle(k), 'the clock has only just leapt ahead', 'pg_partman may not drop a period')
from core.known_periods as k
where k.parent = 'core.journey_points'::regclass and k.upper_bound < now() - interval '40 days';
select tests.escalate();
select is(tests.open_alerts(), 1::bigint, 'an open alert does not lapse');
select tests.sweep(0, 0.5, 1);
select isnt(state, 'ended', 'a watch is not given up') from core.watches;

select pg_temp.step('10 days');
select tasks.nudge(10);
select is_empty('select from ops.partition_periods where is_due', 'a further long leap does not confirm the first');

-- The date stays, so the server really was off.
delete from pgmq.q_bulk;
update core.clock set leapt_to = leapt_to - interval '12 hours';
select tasks.nudge(10);
select isnt_empty('select from ops.partition_periods where is_due', 'after twelve hours, old positions are due');
select is((select count(*) from pgmq.q_bulk), 1::bigint, 'and the maintenance is queued');

select pg_temp.step('45 days');
select tasks.nudge(10);
update core.clock set read_at = read_at + interval '45 days', leapt_to = leapt_to + interval '45 days';
update core.watches set expected_at = now() + interval '20 minutes';
select tasks.nudge(10);
select ok(pg_temp.is_in(expected_at, '20 minutes'), 'undoing a leap moves no earlier deadline') from core.watches;

update core.self_test set started_at = now() + interval '3 hours';
select alike(core.self_test_problem(now()), 'The last test is dated 3 hours ahead%', 'a test from the future is red');

-- A contact was helping before a step back, and she presses again afterwards.
update core.owed_messages set due_at = now()
where kind = 'tier';
select tests.escalate();
delete from core.owed_messages
where kind = 'tier';
update core.alerts set state = 'acknowledged', raised_at = now() - interval '2 hours';
update core.alert_deliveries set kind = 'updated', state = 'sent', due_at = now() + interval '1 hour';
select pg_temp.step('-1 hour');
select tasks.nudge(10);
select tests.zoe();
select api.raise_sos(tests.id(2), message => 'He is back');
reset role;
select ok(due_at < now() + interval '2 minutes', 'messages from before a step do not hold back a further SOS')
from core.alerts;

alter table core.watches add constraint refuses_every_change check (false) not valid;
select pg_temp.step('-1 hour');
select lives_ok('select tasks.nudge(10)', 'timers that cannot be moved do not stop the sweep');
