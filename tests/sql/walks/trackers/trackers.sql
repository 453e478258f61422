-- Tests tracker apps, which send positions using a key: how keys are managed, which walk a position is assigned to, and
-- how a tracker raises an SOS.
select no_plan();
create function pg_temp.digest() returns bytea language sql as $$select sha256(convert_to(current_setting('test.key'), 'UTF8'))$$;
-- Return the id of the walk to which the /track endpoint assigns a position that was recorded p_age ago.
create function pg_temp.walk_for(p_age interval) returns uuid language sql security definer as $$
select (r.calls[1] ->> 'journey_id')::uuid
from core.route_reports(
    array[pg_temp.digest()], '{osmand}', '{false}',
    json_build_array(json_build_array(json_build_object('recorded_at', now() - p_age, 'lon', -77.03, 'lat', 38.9)))
) as r
$$;
create function pg_temp.sos(p_age interval, p_is_queued boolean default false) returns uuid language sql security definer as $$
select (s.alert ->> 'alert_id')::uuid
from tasks.raise_tracker_sos(
    pg_temp.digest(), now() - p_age, case when p_is_queued then now() - p_age end,
    json_build_object('recorded_at', now() - p_age, 'lon', -77.03, 'lat', 38.9, 'accuracy_m', 8)
) as s
cross join lateral tasks.confirm_tracker_sos(pg_temp.digest(), s.alert) as c
$$;
create function pg_temp.confirmations() returns text[] language sql security definer as $$
select array_agg(m.template order by m.created_at) from core.outbound_messages as m where m.channel = 'fcm'
$$;
create function pg_temp.wait_a_minute() returns void language sql security definer as $$
update core.alerts set ended_at = ended_at - interval '1 minute', shown_ended_at = shown_ended_at - interval '1 minute';
update core.trackers set confirmed_at = confirmed_at - interval '1 minute';
$$;

select tests.name_contacts();
select tests.zoe();
select set_config('test.key', api.add_tracker(tests.id(1), 'Phone') ->> 'key', true);
select is(length(current_setting('test.key')), 43, 'a tracker gets a key');
select is(api.add_tracker(tests.id(1), 'Phone') ->> 'key', null, 'the key is shown once');
select is(api.my_trackers() -> 0 ->> 'last_heard_at', null, 'a new tracker has no last_heard_at');
select throws_ok($$select api.add_tracker(tests.id(2), ' ')$$, 'SR018', null, 'a tracker needs a name');
select api.add_tracker(tests.id(n), 'Spare') from generate_series(2, 10) as n;
select throws_ok($$select api.add_tracker(tests.id(11), 'Spare')$$, 'SR097', null, 'an eleventh tracker is rejected');
select api.remove_tracker(tests.id(n)) from generate_series(2, 10) as n;
select is(json_array_length(api.my_trackers()), 1, 'removed trackers are not listed');

select tests.mum();
select is(api.my_trackers()::text, '[]', 'a contact does not see the tracker');
select throws_ok($$select api.add_tracker(tests.id(1), 'Mine')$$, 'SR018', null, 'another user cannot reuse a tracker''s id');
select api.remove_tracker(tests.id(1));
select api.start_journey(tests.id(20), -77.03, 38.9);

select tests.zoe();
select is(pg_temp.walk_for('0'), null, 'a tracker''s position is not assigned to another person''s walk');
select is((api.my_trackers() -> 0 ->> 'last_heard_at')::timestamptz, now(), 'last_heard_at is set even if the position is assigned to no walk');
select api.start_journey(tests.id(21), -77.03, 38.9, started_at => now() - interval '25 hours');
select is(pg_temp.walk_for('0'), null, 'a position is not assigned to an unwatched walk that began 25 hours ago');
select api.watch_journey(tests.id(21), expected_at => now() + interval '1 hour');
select is(pg_temp.walk_for('0'), tests.id(21), 'a position is assigned to a walk that began 25 hours ago if that walk is still watched');
select api.start_journey(tests.id(22), -77.03, 38.9, started_at => now() - interval '10 minutes');
select is(pg_temp.walk_for('0'), tests.id(22), 'a position is assigned to the newest walk that has not ended');
select is(pg_temp.walk_for('10.5 minutes'), tests.id(22), 'a position from 30 seconds before the walk is accepted, to allow for a slow clock');
select is(pg_temp.walk_for('12 minutes'), null, 'a position from two minutes before the walk is not assigned to it');
select api.end_journey(tests.id(22));
reset role;
select core.apply_watch_event(w, 'arrived', now()) from core.watches as w
where w.journey_id = tests.id(21);
select is(pg_temp.walk_for('0'), null, 'a position is not assigned to a walk whose walker has arrived, even if the journey was not ended');

select tests.zoe();
select api.add_device(tests.id(30), 'phone:APA91b');
select is(pg_temp.sos('1 hour'), pg_temp.sos('1 hour'), 'sending the same SOS twice returns the same alert id');
select pg_temp.sos('0');
select is(tests.open_alerts(), 1::bigint, 'pressing SOS again while the alert is open raises no second alert');
select is(api.alert_status(pg_temp.sos('1 hour')) ->> 'told', '3', 'a tracker''s SOS notifies the contacts');
select is(pg_temp.confirmations(), '{sos_received}', 'the walker gets a single confirmation of the SOS, despite the repeats');
select pg_temp.wait_a_minute();
select pg_temp.sos('-1 minute');
select is(pg_temp.confirmations(), '{sos_received,sos_received}', 'pressing SOS again a minute later gets another confirmation');
select api.resolve_alert(pg_temp.sos('1 hour'));
select pg_temp.sos('1 hour');
select is(tests.open_alerts(), 0::bigint, 'an SOS that is resent just after its alert was resolved raises no new alert');
select pg_temp.wait_a_minute();
select pg_temp.sos('1 hour', p_is_queued => true);
select is(tests.open_alerts(), 0::bigint, 'an SOS that is resent a minute later by an app with a send queue raises no new alert');
select is(pg_temp.sos('1 hour'), pg_temp.sos('1 hour'), 'an app without a send queue sends a new SOS twice with the same old GPS fix, and gets the same alert id both times');
select is(tests.open_alerts(), 1::bigint, 'an SOS from an app without a send queue raises a new alert, even if it carries the same old GPS fix');
select is(cardinality(pg_temp.confirmations()), 3, 'the walker gets a confirmation for the new alert, but none for the resent SOS of the resolved alert');

select api.remove_tracker(tests.id(1));
select is(pg_temp.sos('0'), null, 'a revoked key raises no SOS');
reset role;
select set_config('test.kept', tests.saved_changes(now())::text, true);
update core.trackers set digest = pg_temp.digest(), revoked_at = null
where tracker_id = tests.id(1);
delete from core.decisions;
select tests.carry_over(current_setting('test.kept')::jsonb);
select is(pg_temp.sos('0'), null, 'a revoked key stays revoked after a restore');

select * from finish();
