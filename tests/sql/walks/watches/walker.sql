-- A walker sets up a watch through the API.
select plan(34);

create function pg_temp.published() returns text language sql stable as $$
select string_agg(concat_ws(' ', p ->> 'topic' = 'journey:' || tests.walk_id(), p -> 'message' ->> 'state', p -> 'message' ->> 'reason'), ', ')
from json_array_elements(('[' || current_setting('response.publications') || ']')::json) as p
$$;
create function pg_temp.checked_in() returns json language plpgsql as $$
begin
    return api.check_in(tests.walk_id());
end
$$;
create temporary table way as select '{"type":"LineString","coordinates":[[-77.03,38.9],[-77.02,38.91]]}'::text as route;
grant select on way to public;

select tests.authenticate_as(tests.walker());
select api.start_journey(tests.walk_id(), -77.03, 38.9);
select throws_ok($$select api.my_watch(tests.walk_id())$$, 'SR094', null, 'a new walk has no watch');
select is(
    api.watch_journey(tests.walk_id(), expected_at => now() + interval '30 minutes', route => (select w.route from way as w))::jsonb
    - array['state_since', 'starts_at', 'expected_at'],
    jsonb_build_object(
        'journey_id', tests.walk_id(), 'state', 'active', 'reason', 'started', 'eta', null, 'check_in_every', null,
        'arrival_due_at', now() + interval '30 minutes', 'checked_in_at', null, 'next_check_in_at', null, 'silence_after', '00:10:00', 'still_after', '00:05:00',
        'heard_at', null, 'grace', '00:05:00',
        'route', (select w.route::jsonb from way as w), 'deviation_m', 100, 'is_off_route', false, 'battery_floor', 15,
        'battery_pct', null, 'is_battery_low', false, 'alert_id', null, 'ended_at', null, 'located_at', null,
        'is_at_destination', false, 'tell_arrival', false, 'was_late', false, 'would_tell', '[]'::jsonb,
        'unreachable', '[]'::jsonb,
        'is_riding', false, 'note', null, 'to_lon', -77.02, 'to_lat', 38.91,
        'notice', 'Nobody would be told if something went wrong: no contact has accepted your invitation.'
    ),
    'by default a watch monitors silence, stops, deviation from the route and the battery'
);
select is(pg_temp.published(), 't planned watched, t active started', 'watchers are notified');
select is(
    api.watch_journey(tests.walk_id(), expected_at => now() + interval '30 minutes', route => (select w.route from way as w)) ->> 'state',
    'active', 'repeating watch_journey succeeds'
);
select is(json_array_length(api.my_watch(tests.walk_id()) -> 'events'), 2, 'repeating watch_journey with the same settings adds no event');
select is(
    api.watch_journey(tests.walk_id(), check_in_every => '20 minutes', silence_after => null) ->> 'silence_after', null,
    'the settings of a watch can be changed'
);
select is(
    (api.my_watch(tests.walk_id()) ->> 'next_check_in_at')::timestamptz, (api.my_watch(tests.walk_id()) ->> 'starts_at')::timestamptz
    + interval '20 minutes', 'an added setting takes effect'
);
select is(api.my_watch(tests.walk_id()) -> 'route' ->> 'type', 'LineString', 'a setting that a later call omits stays');
select is(json_array_length(api.my_watch(tests.walk_id()) -> 'events'), 3, 'changing the settings adds an event');
select
    is(
        (c.answer ->> 'next_check_in_at')::timestamptz, (c.answer ->> 'checked_in_at')::timestamptz + interval '20 minutes',
        'a check-in restarts the interval'
    )
from pg_temp.checked_in() as c (answer);
select is(
    (api.extend_watch(tests.walk_id(), now() + interval '1 hour') ->> 'expected_at')::timestamptz, now() + interval '1 hour',
    'the expected arrival can be postponed'
);

select throws_ok(format($$select api.watch_journey(tests.walk_id(), %s)$$, a.argument), 'SR018', null, 'rejected: ' || a.argument)
from unnest(array[
    $$now() - interval '25 hours'$$, $$now() + interval '25 hours'$$, $$check_in_every => '1 second'$$, $$silence_after => '2 days'$$,
    $$grace => null$$, $$grace => '-1 minute'$$, $$battery_floor => 101$$, $$battery_floor => 'NaN'$$
]) as a (argument);
select throws_ok(
    $$select api.watch_journey(tests.walk_id(), route => w.route, deviation_m => 5) from way as w$$, 'SR018', null, 'a deviation limit of 5 m is rejected'
);
select throws_ok($$select api.watch_journey(tests.walk_id(), route => 'elsewhere')$$, 'SR016', null, 'an invalid route is rejected');
select throws_ok(
    $$select api.watch_journey(tests.walk_id(), route => '{"type":"LineString","coordinates":[[13.4,52.5],[13.5,52.5]]}')$$, 'SR018', null,
    'a route far from the walk is rejected'
);
select throws_ok($$select api.watch_journey('00000000-0000-7000-8000-000000000009')$$, 'SR002', null, 'an unknown walk is rejected');

select is(
    json_array_length(api.add_geofence(tests.walk_id(), tests.walk_id(), 'arrive', 'Home', lon => -77.02, lat => 38.91, radius_m => 80)), 1,
    'an area is added'
);
select is(
    json_array_length(api.add_geofence(tests.walk_id(), tests.walk_id(), 'leave', 'Home', lon => -77.02, lat => 38.91, radius_m => 90)), 1,
    'adding a geofence with an existing id replaces that geofence'
);
select is(api.remove_geofence(tests.walk_id(), tests.walk_id())::text, '[]', 'an area can be removed');
select throws_ok(format($$select api.add_geofence(tests.walk_id(), tests.walk_id(), %s)$$, a.arguments), a.code, null, 'rejected: ' || a.arguments)
from (
    values
    ($$'home', lon => 1, lat => 1, radius_m => 80$$, 'SR018'),
    ($$'leave'$$, 'SR018'),
    ($$'leave', lon => 500, lat => 1, radius_m => 80$$, 'SR010'),
    ($$'leave', area => '{"type":"Polygon","coordinates":[[[0,0],[1,1],[0,1],[1,0],[0,0]]]}'$$, 'SR018'),
    ($$'leave', area => '{"type":"Polygon","coordinates":[[[0,0],[1,1],[0,1]]]}'$$, 'SR018'),
    ($$'leave', area => 'x'$$, 'SR018'),
    ($$'risk', min_risk => 'NaN'$$, 'SR018')
) as a (arguments, code);

select api.end_journey(tests.walk_id());
select is(api.my_watch(tests.walk_id()) ->> 'state', 'ended', 'ending the walk ends its watch');
reset role;
