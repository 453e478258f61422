-- A link to a shared walk shows the route and the destination only if the walker asks for that. A link with reduced
-- precision never reveals the exact route or destination.
select plan(12);

create function pg_temp.line(p_end text) returns text language sql immutable as $$
select format('{"type": "LineString", "coordinates": [[-77.03, 38.9], [-77.03, 38.91], %s]}', p_end)
$$;
-- Creates a link as the walker, and returns the route and destination that the live gateway gets for it.
create function pg_temp.shown(p_precision text, p_show_route boolean) returns jsonb language plpgsql as $$
declare
    v_link text := api.share_journey(tests.walk_id(), '1 hour', p_precision, p_show_route) ->> 'link';
    v_share json;
    v_snapshot jsonb;
begin
    set local session authorization authenticator;
    v_share := live.open_share(sha256(convert_to(split_part(v_link, '#', 2), 'UTF8')));
    v_snapshot := live.journey_snapshot(tests.walk_id(), 0, v_share ->> 'precision', (v_share ->> 'show_route')::boolean);
    reset session authorization;
    perform tests.authenticate_as('00000000-0000-4000-8000-000000000001');
    return jsonb_build_array(v_snapshot -> 'route', v_snapshot -> 'destination');
end
$$;

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.start_journey(tests.walk_id(), -77.03, 38.9, -77.02, 38.91);
select is(pg_temp.shown('exact', true), '[null, [-77.02, 38.91]]', 'a link to an unwatched walk shows the destination but no route');

select api.watch_journey(tests.walk_id(), route => pg_temp.line('[-77.02, 38.91]'));
select is(api.share_journey(tests.walk_id()) ->> 'show_route', 'false', 'show_route is off by default');
select is(pg_temp.shown('exact', false), '[null, null]', 'without show_route a link shows neither route nor destination');
select is(pg_temp.shown('exact', null), '[null, null]', 'a null show_route counts as false');
select is(
    pg_temp.shown('exact', true), '[[[-77.03, 38.9], [-77.03, 38.91], [-77.02, 38.91]], [-77.02, 38.91]]', 'with show_route an exact link shows the route and the destination'
);
select is(pg_temp.shown('street', true), '[null, [-77.020228, 38.910349]]', 'a link with the precision "street" shows no route, and snaps the destination to its grid');
select is(pg_temp.shown('area', true), '[null, [-77.019973, 38.905857]]', 'a link with the precision "area" shows no route, and snaps the destination to its grid');

select api.replace_route(tests.walk_id(), pg_temp.line('[-77.04, 38.91]'));
select is(pg_temp.shown('exact', true) -> 1, '[-77.04, 38.91]', 'replacing the route with one that ends elsewhere changes the destination');

-- With deviation_m null, the watchers see the route, but deviations from it are not checked.
reset role;
update core.watches set strayed_at = now();
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select is(
    api.watch_journey(
        tests.walk_id(), now() + interval '1 hour', silence_after => null, route => pg_temp.line('[-77.04, 38.91]'), deviation_m => null
    ) ->> 'is_off_route',
    'false', 'setting deviation_m to null clears is_off_route'
);
select ok(
    api.replace_route(tests.walk_id(), pg_temp.line('[-77.02, 38.91]')) ->> 'deviation_m' is null, 'a new route leaves the route check turned off'
);
select is(pg_temp.shown('exact', true) -> 0 -> -1, '[-77.02, 38.91]', 'a link shows the route even if deviations are not checked');
reset role;
select core.record_points('00000000-0000-4000-8000-000000000001', tests.walk_id(), (
    select json_agg(json_build_object('recorded_at', now() + n * interval '20 seconds', 'lon', -77.06, 'lat', 38.9))
    from generate_series(1, 5) as n
), now() + interval '2 minutes');
select core.sweep_journeys(now() + interval '30 minutes', 10);
select results_eq(
    'select w.state, st_x(w.last_position) from core.watches as w', $$values ('active', -77.06::float8)$$,
    'leaving the route triggers no warning if deviations are not checked'
);
