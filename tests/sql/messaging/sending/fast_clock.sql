-- Tests a failover from a primary whose clock was five minutes fast. The due times that it wrote lie in the future for
-- the new primary, which must correct them so that alerts are not delayed.
select plan(8);

select tests.raise_sos_to('Mum', 'sms', '+442079460123');

create function pg_temp.due() returns setof uuid language sql security definer set search_path = core, public as $$
select core.due_deliveries(10)
$$;
-- Shift the times as the fast clock would have written them.
update core.alerts set
    raised_at = raised_at + interval '300 s', due_at = due_at + interval '300 s';
update pgmq.q_alarm set vt = vt + interval '300 s';
update core.owed_messages set due_at = due_at + interval '300 s';
create temporary view next_tier as
select
    a.raised_at,
    o.due_at as next_tier_at
from core.alerts as a
inner join core.owed_messages as o on a.alert_id = o.alert_id and o.kind = 'tier';
update core.alert_deliveries set
    queued_at = queued_at + interval '300 s', due_at = due_at + interval '300 s',
    next_attempt_at = next_attempt_at + interval '300 s';
select is_empty('select pg_temp.due()', 'before the times are corrected, no delivery is due');
create temporary table before as
select a.next_tier_at - a.raised_at as wait from next_tier as a;

set local role worker;
select isnt(tasks.nudge(10), 0, 'the next sweep for due deliveries (tasks.nudge) queues the alert''s delivery');
reset role;
select isnt_empty('select pg_temp.due()', 'the delivery is due once the sweep has corrected the times');
select is(
    (select a.next_tier_at - a.raised_at from next_tier as a), (select b.wait from before as b),
    'the correction does not change the time between the alert and its next escalation tier'
);
select ok(a.next_tier_at > clock_timestamp() + interval '10 s', 'the next tier is not early') from next_tier as a;

-- Times that are rightly in the future are left alone.
create temporary table planned as
select
    d.delivery_id,
    d.next_attempt_at
from core.alert_deliveries as d;
set local role worker;
select lives_ok('select tasks.nudge(10)', 'a second sweep runs');
reset role;
select results_eq(
    'select d.delivery_id, d.next_attempt_at from core.alert_deliveries as d order by 1',
    'select p.delivery_id, p.next_attempt_at from planned as p order by 1',
    'the second sweep changes nothing'
);

-- If a worker has claimed a delivery, correcting its times does not change the length of the lease.
update core.alert_deliveries set
    queued_at = clock_timestamp() + interval '300 s', next_attempt_at = clock_timestamp() + interval '300 s',
    claimed_until = clock_timestamp() + interval '310 s'
where channel = 'sms' and tier = 1;
select core.correct_future_due_times();
select
    ok(
        d.claimed_until between clock_timestamp() + interval '5 s' and clock_timestamp() + interval '10 s',
        'a lease keeps its length'
    )
from core.alert_deliveries as d
where d.channel = 'sms' and d.tier = 1;
