-- An open alert keeps following its walker, and whoever holds the phone cannot take anything from the contacts.
select plan(16);

-- Each point is later than the one before, and a few metres further north.
create function pg_temp.point(p_lat float8, p_battery real default null) returns json language sql as $$
select json_build_array(json_build_object('recorded_at', clock_timestamp(), 'lon', -77.03, 'lat', p_lat, 'battery_pct', p_battery))
$$;
create function pg_temp.track(p_lat float8) returns void language sql security definer as $$
select core.store_reports(array[sha256(current_setting('tests.key')::bytea)], '{osmand}', '{f}', json_build_array(pg_temp.point(p_lat)))
$$;
-- now() does not advance within this file, so forget the earlier positions.
create function pg_temp.forget() returns void language sql security definer as $$
delete from core.alert_positions;
update core.alerts set position_at = now() - interval '1 minute';
$$;

select tests.name_contacts();
select tests.sign_up_zoe();
select tests.zoe();
select api.set_alert_settings(0, '1111', '9999');
select set_config('tests.key', api.add_tracker(tests.id(50), 'Phone') ->> 'key', true);
select is(api.record_alert_points(pg_temp.point(38.8)) ->> 'received', '1', 'positions are received without an open alert');
reset role;
select is_empty('select * from core.alert_positions', 'positions are discarded without an open alert');

-- Without a walk.
select tests.zoe();
select api.raise_sos(tests.id(1), lon => -77.03, lat => 38.9, message => 'He is following me');
select tests.work();
select pg_temp.forget();
select api.record_alert_points(pg_temp.point(38.9001, 40));
select ok(tests.seen_by_ben() @> '{"lat": 38.9001, "battery_pct": 40}', 'an alert without a walk follows the app, and shows the battery level');
select lives_ok($$select api.record_alert_points('[{"lon": "west"}, 7, {"lon": 500}]')$$, 'unreadable positions are ignored');
select pg_temp.forget();
select pg_temp.track(38.9002);
select is(tests.seen_by_ben() ->> 'lat', '38.9002', 'an alert without a walk follows a tracker');
select is(api.my_trackers() #>> '{0,last_result}', 'alert', 'the tracker''s position is reported as used');
select api.raise_sos(lon => -77.03, lat => 38.95, message => 'Sorry, pocket dial');
select is(
    jsonb_path_query_array(tests.seen_by_ben(), '$.messages[*].text'), '["He is following me", "Sorry, pocket dial"]', 'contacts see every message'
);
select ok(tests.seen_by_ben() -> 'path' @> '[{"lat": 38.9}, {"lat": 38.9002}]', 'a later position does not erase the earlier ones');
select api.cancel_sos(tests.id(1), '9999');
select pg_temp.forget();
select pg_temp.track(38.9003);
select is(tests.seen_by_ben() ->> 'lat', '38.9003', 'the alert follows the tracker after the duress code');
select is(api.my_trackers() #>> '{0,last_result}', 'no_walk', 'the tracker''s state does not reveal the hidden alert');
select api.remove_tracker(tests.id(50));
select pg_temp.forget();
reset role;
update core.trackers set revoked_at = clock_timestamp();
select pg_temp.track(38.9004);
select is(tests.seen_by_ben() ->> 'lat', '38.9004', 'removing the tracker does not cut the open alert off');
select tests.zoe();
select api.end_all_alerts('1111');
select tests.work();
select ok(tests.seen_by_ben() @> '{"lat": 38.95, "battery_pct": null, "from_phone": null}', 'an ended alert follows nobody');
reset role;
select tasks.tidy(100);
select is_empty('select * from core.alert_positions', 'the positions of an ended alert are deleted');

-- With a walk, which the phone's holder reroutes, ends and replaces.
select tests.zoe();
select api.start_journey(tests.id(2), -77.03, 38.9, -77.03, 38.91);
select api.watch_journey(tests.id(2), route => '{"type": "LineString", "coordinates": [[-77.03, 38.9], [-77.03, 38.91]]}');
select api.raise_sos(tests.id(3));
select tests.work();
select api.replace_route(tests.id(2), '{"type": "LineString", "coordinates": [[-77.03, 38.9], [-77.05, 38.9]]}');
select api.end_journey(tests.id(2));
select pg_temp.forget();
select api.record_points(tests.id(2), pg_temp.point(38.9005));
select is(tests.seen_by_ben() ->> 'lat', '38.9005', 'the alert follows the app after end_journey');
select api.start_journey(tests.id(4), -77.03, 38.9);
select api.raise_sos(journey_id => tests.id(4));
reset role;
update core.users set phone = '+442079460199';
select is(
    (tests.seen_by_ben() -> 'walk') - 'started_at' - 'is_riding',
    '{"start": [-77.03, 38.9], "destination": [-77.03, 38.91], "route": [[-77.03, 38.9], [-77.03, 38.91]]}',
    'contacts see the start, destination and route that the walk had when the alert began'
);
select is(tests.seen_by_ben() ->> 'from_phone', '+442079460100', 'contacts see the number that the walker had when the alert began');
