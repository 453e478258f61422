-- Tests all allowed and forbidden state transitions of a watch. If the walker does not arrive or react, a watch goes
-- from planned through active, late and overdue to alarm. The functions take the current time as an argument, so the
-- tests never have to wait.
select plan(41);

-- Run the worker's periodic check of watches (the sweep) at this minute.
create function pg_temp.sweep(p_minutes float8) returns void language plpgsql as $$
begin
    set local session authorization worker;
    while (tasks.sweep_journeys(tests.at(p_minutes)) ->> 'is_more')::boolean loop null; end loop;
    while tasks.sound_alarm(tests.at(p_minutes)) is not null loop null; end loop;
    reset session authorization;
end
$$;
create function pg_temp.state(p_n integer default 1) returns text language sql stable as $$
select concat_ws(' ', w.state, w.reason) from core.watches as w where w.journey_id = tests.walk_id(p_n)
$$;
create function pg_temp.check_in(p_minutes float8, p_n integer default 1) returns void language sql as $$
select core.check_in(tests.walker(), tests.walk_id(p_n), tests.at(p_minutes))
$$;
-- Watch a walk from minute 0, with arrival expected at minute 30 and five minutes to react.
create function pg_temp.watch(p_n integer, p_starts float8 default 0, p_expected float8 default 30) returns text language plpgsql as $$
begin
    perform set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', tests.walker())::text, true);
    perform core.start_journey(tests.walker(), tests.walk_id(p_n), -77.03, 38.9, -77.02, 38.91, tests.at(0));
    perform core.watch_journey(
        tests.walker(), tests.walk_id(p_n), tests.at(p_starts), tests.at(p_expected), null, null, '5 minutes', 15, null,
        null, tests.at(0)
    );
    return pg_temp.state(p_n);
end
$$;

-- The walker never arrives. The watch passes through every state in order, and enters none of them early.
select is(pg_temp.watch(1, 10), 'planned', 'a watch with a start time in the future is in the state planned');
select pg_temp.sweep(9.9);
select is(pg_temp.state(), 'planned', 'a watch stays planned until its start');
select pg_temp.sweep(10);
select is(pg_temp.state(), 'active started', 'a planned watch becomes active at its start');
select pg_temp.sweep(29.9);
select is(pg_temp.state(), 'active started', 'a watch stays active until the expected arrival');
select pg_temp.sweep(30);
select is(pg_temp.state(), 'late overdue', 'a watch becomes late at the expected arrival');
select is(
    (
        select i.message - 'seq' from core.inbox_entries as i
        where i.user_id = tests.walker()
        order by sequence desc limit 1
    ),
    jsonb_build_object(
        'type', 'watch', 'topic', 'user:' || tests.walker(), 'journey_id', tests.walk_id(), 'event', 'late',
        'reason', 'overdue', 'at', tests.at(30), 'act_before', tests.at(35)
    ), 'the late walker is notified, with the deadline to react'
);
select pg_temp.sweep(34.9);
select is(pg_temp.state(), 'late overdue', 'a watch stays late during the grace period');
select pg_temp.sweep(35);
select is(pg_temp.state(), 'overdue overdue', 'a late watch becomes overdue after the grace period');
select pg_temp.sweep(39.9);
select is_empty($$select from core.alerts$$, 'an overdue watch raises no alert during the second grace period');
select pg_temp.sweep(40);
select is(pg_temp.state(), 'alarm overdue', 'an overdue watch becomes an alarm after the second grace period');
select results_eq(
    $$select a.alert_id, a.user_id, a.journey_id, a.cause, a.state from core.alerts as a$$,
    $$select w.alert_id, w.user_id, w.journey_id, 'overdue', 'active' from core.watches as w$$,
    'the alarm raises an alert for the walk'
);
select pg_temp.sweep(60);
select is((select count(*) from core.alerts), 1::bigint, 'a later sweep raises no second alert');
select pg_temp.check_in(61);
select is(pg_temp.state(), 'alarm overdue', 'a check-in does not end an alarm');
update core.alerts set state = 'resolved', ended_at = now();
select pg_temp.sweep(62);
select is(pg_temp.state(), 'active alert_ended', 'the watch becomes active again when its alert ends');
select pg_temp.sweep(71.9);
select is(pg_temp.state(), 'active alert_ended', 'the watch stays active for ten minutes after its alert ends');
select pg_temp.sweep(72);
select pg_temp.sweep(77);
select pg_temp.sweep(82);
select is((select count(*) from core.alerts), 2::bigint, 'a second alarm raises a new alert');
update core.alerts set is_duress = true, shown_ended_at = now()
where ended_at is null;
select pg_temp.sweep(83);
select is(pg_temp.state(), 'active alert_ended', 'a cancellation under duress makes the watch active again like a real one, so that a bystander sees no difference');
select core.end_journey(tests.walker(), tests.walk_id(), null);
select is(pg_temp.state(), 'ended journey_ended', 'the end of the journey ends the watch');
select results_eq(
    $$select e.from_state, e.state, e.reason, round(extract(epoch from e.at - tests.at(0)) / 60)::integer
      from core.journey_events as e where e.event = 'state' and e.journey_id = tests.walk_id() and e.reason <> 'journey_ended'
      order by e.seq$$,
    $$values (null, 'planned', 'watched', 0), ('planned', 'active', 'started', 10), ('active', 'late', 'overdue', 30),
      ('late', 'overdue', 'overdue', 35), ('overdue', 'alarm', 'overdue', 40), ('alarm', 'active', 'alert_ended', 62),
      ('active', 'late', 'overdue', 72), ('late', 'overdue', 'overdue', 77), ('overdue', 'alarm', 'overdue', 82),
      ('alarm', 'active', 'alert_ended', 83)$$,
    'every state change is recorded as an event with its reason'
);

-- The walker reacts.
select is(pg_temp.watch(2), 'active started', 'a walk that begins now is watched at once');
select pg_temp.sweep(30);
select core.extend_watch(tests.walker(), tests.walk_id(2), tests.at(50), tests.at(31));
select is(pg_temp.state(2), 'active extended', 'a new arrival time makes a late watch active');
select pg_temp.sweep(50);
select pg_temp.sweep(55);
select pg_temp.check_in(56, 2);
select is(pg_temp.state(2), 'active check_in', 'a check-in makes an overdue watch active');
select pg_temp.sweep(65.9);
select is(pg_temp.state(2), 'active check_in', 'a check-in keeps the watch active for ten minutes');
select pg_temp.sweep(66);
select pg_temp.sweep(71);
select pg_temp.sweep(76);
select is(pg_temp.state(2), 'alarm overdue', 'a walker who checked in but still does not arrive gets an alarm');
select is(pg_temp.watch(3, 20), 'planned', 'a watch that starts in 20 minutes is planned');
select pg_temp.check_in(5, 3);
select is(pg_temp.state(3), 'active check_in', 'a check-in starts a planned watch early');
-- Earlier releases have stored watches without any check.
update core.watches set expected_at = null
where journey_id = tests.walk_id(3);
select pg_temp.sweep(300);
select is(pg_temp.state(3), 'active check_in', 'without an expected arrival the walker is never late');
select pg_temp.sweep(24 * 60 + 5.1);
select is(pg_temp.state(3), 'ended given_up', 'a watch ends after a day without a position or a check-in');
select pg_temp.watch(4, 20);
select core.end_journey(tests.walker(), tests.walk_id(4), null);
select is(pg_temp.state(4), 'ended journey_ended', 'ending a planned walk ends its watch');

-- However late the sweep runs, the walker is warned before the contacts are alerted.
select pg_temp.watch(5);
select pg_temp.sweep(200);
select is(pg_temp.state(5), 'late overdue', 'after hours without a sweep, the next sweep makes the watch late and does not skip to the alarm');
select pg_temp.sweep(201);
select is(pg_temp.state(5), 'late overdue', 'the grace period starts when the delayed sweep runs, not at the expected arrival');
select pg_temp.sweep(205);
select is(pg_temp.state(5), 'overdue overdue', 'the watch becomes overdue one grace period after the delayed sweep');
select pg_temp.sweep(210);
select is(pg_temp.state(5), 'alarm overdue', 'the alarm follows two grace periods after the delayed sweep');
select pg_temp.sweep(210);
select is(
    (
        select count(*) from core.journey_events as e
        where e.journey_id = tests.walk_id(5) and e.state = 'alarm'
    ), 1::bigint,
    'a second sweep at the same time changes nothing'
);

-- Events that have no transition.
update core.watches set state = 'active', reason = 'started', is_alarm_due = false, ended_at = null, next_look_at = now()
where journey_id = tests.walk_id(5);
select is(
    (
        select (core.apply_watch_event(w, 'alert_raised', now())).watch from core.watches as w
        where w.journey_id = tests.walk_id(5)
    ),
    (
        select w from core.watches as w
        where w.journey_id = tests.walk_id(5) and w.state = 'active'
    ),
    'a watch cannot raise an alarm without its warnings'
);
select is(
    (
        select ((core.apply_watch_event(jsonb_populate_record(w, '{"state": "late"}'), 'grace_over', now())).watch).state
        from core.watches as w
        where w.journey_id = tests.walk_id(5)
    ), 'active', 'an event applies to the stored state, and not to the one that the caller has read'
);
select throws_ok(
    $$select pg_temp.check_in(300, 1)$$, 'SR095', null, 'a check-in after the walk has ended is rejected'
);
select throws_ok(
    $$select core.extend_watch(tests.walker(), tests.walk_id(), tests.at(400), tests.at(300))$$, 'SR095', null, 'postponing the expected arrival after the walk has ended is rejected'
);
select throws_ok($$select pg_temp.watch(1)$$, 'SR095', null, 'an ended walk cannot be watched');
select core.start_journey(tests.walker(), tests.walk_id(6), -77.03, 38.9, null, null, tests.at(0));
select throws_ok($$select pg_temp.check_in(1, 6)$$, 'SR094', null, 'a check-in for an unwatched walk is rejected');

-- The settings.
select is(
    (
        select count(*) from core.journey_events
        where journey_id = tests.walk_id(2)
    ),
    (
        select count(*) from core.journey_events
        where journey_id = tests.walk_id(2) and pg_temp.watch(2, 0, 50) is not null
    ),
    'repeating the same settings adds no event'
);
