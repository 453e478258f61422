-- Tests when a watch decides that the walker has arrived. The functions take the current time as an argument, so the
-- tests never have to wait.
-- noqa: disable=LT09,LT14
-- noqa: disable=LT09,LT14
begin;
select plan(48);

create function pg_temp.walker() returns uuid language sql immutable as $$select '00000000-0000-4000-8000-000000000001'::uuid$$;
create function pg_temp.at(p_minutes float8) returns timestamptz language sql stable as $$
select date_trunc('second', now()) - interval '4 hours' + p_minutes * interval '1 minute'
$$;
create temporary sequence walks;
create function pg_temp.walk() returns uuid language sql as $$
select ('00000000-0000-7000-8000-' || lpad(currval('walks')::text, 12, '0'))::uuid
$$;
-- Return a GeoJSON route in the test town Gridton. The arguments are the x and y of each corner, in metres.
create function pg_temp.route(variadic p_xy float8[]) returns text language sql as $$
select st_asgeojson(st_makeline(tests.town_point(p_xy[n], p_xy[n + 1]) order by n)) from generate_series(1, cardinality(p_xy), 2) as n
$$;
-- End the previous walk, then start and watch a new one from (0, 0) to (p_to, 0). The watch allows 10 minutes without a
-- position, and gives the walker 5 minutes to react to a warning.
create function pg_temp.set_off(p_to float8, p_route text default null, p_expected float8 default 60) returns void
language plpgsql as $$
begin
    update core.alerts set state = 'resolved', ended_at = now() where ended_at is null;
    perform core.end_journey(pg_temp.walker(), j.journey_id, null, false) from core.journeys as j where j.ended_at is null;
    perform nextval('walks');
    perform core.start_journey(pg_temp.walker(), pg_temp.walk(), st_x(o), st_y(o), st_x(d), st_y(d), pg_temp.at(0))
    from tests.town_point(0, 0) as o, tests.town_point(p_to, 0) as d;
    perform core.watch_journey(
        pg_temp.walker(), pg_temp.walk(), pg_temp.at(0), pg_temp.at(p_expected), null, '10 minutes', '5 minutes', 15, p_route, 100,
        pg_temp.at(0)
    );
end
$$;
create function pg_temp.point(
    p_minutes float8, p_x float8, p_y float8 default 0, p_accuracy_m float8 default 5, p_battery float8 default null
) returns json language sql as $$
select json_build_object(
    'recorded_at', pg_temp.at(p_minutes), 'lon', st_x(p), 'lat', st_y(p), 'accuracy_m', p_accuracy_m, 'battery_pct', p_battery
) from tests.town_point(p_x, p_y) as p
$$;
create function pg_temp.send(
    p_minutes float8, p_x float8, p_y float8 default 0, p_accuracy_m float8 default 5, p_battery float8 default null
) returns void language sql as $$
select core.record_points(pg_temp.walker(), pg_temp.walk(), json_build_array(pg_temp.point(p_minutes, p_x, p_y, p_accuracy_m, p_battery)))
$$;
create function pg_temp.state() returns text language sql as $$
select concat_ws(' ', w.state, w.reason) from core.watches as w where w.journey_id = pg_temp.walk()
$$;
-- Run the worker's periodic check of watches (the sweep) at each of these minutes, and return the watch's final state
-- and reason.
create function pg_temp.sweep(variadic p_minutes float8[]) returns text language plpgsql as $$
declare
    v_minute float8;
begin
    set local session authorization worker;
    foreach v_minute in array p_minutes loop
        perform tasks.sweep_journeys(pg_temp.at(v_minute));
        perform tasks.sound_alarm(pg_temp.at(v_minute));
    end loop;
    reset session authorization;
    return pg_temp.state();
end
$$;
select set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', pg_temp.walker())::text, true);

-- A round trip of 2.4 km.
create function pg_temp.round() returns text language sql as $$select pg_temp.route(0, 0, 600, 0, 600, 600, 0, 600, 0, 0)$$;
select pg_temp.set_off(0, pg_temp.round());
select pg_temp.send(m, m) from generate_series(0, 3) as m;
select is(pg_temp.sweep(3), 'active started', 'waiting at the start of a round trip does not count as arriving');
select cmp_ok((select w.eta from core.watches as w), '>', pg_temp.at(25), 'the ETA of a walker who has not left yet includes the whole round trip');
select is(pg_temp.sweep(13, 18, 23), 'alarm silence', 'if positions stop at the start of a round trip, the watch raises an alarm');

select pg_temp.set_off(0, pg_temp.round());
select pg_temp.send(3, 250), pg_temp.send(6, 0), pg_temp.send(8, 0);
select is(pg_temp.sweep(8), 'active started', 'returning to the start after only 250 m of a round trip does not count as arriving');
select pg_temp.send(16, 0, 600), pg_temp.send(24, 600, 600), pg_temp.send(32, 600, 0), pg_temp.send(40, 10), pg_temp.send(41, 0);
select is(pg_temp.sweep(41), 'ended arrived', 'completing a round trip counts as arriving, even in the opposite direction and with few positions');

select pg_temp.set_off(0, pg_temp.route(0, 0, 800, 0, 0, 0));
select pg_temp.send(3, 240), pg_temp.send(6, 0), pg_temp.send(8, 0);
select is(pg_temp.sweep(8), 'active started', 'turning back early on an out-and-back route does not count as arriving');
select core.replace_route(pg_temp.walker(), pg_temp.walk(), pg_temp.route(240, 0, 0, 0), null, pg_temp.at(8));
select pg_temp.send(9, 0), pg_temp.send(10, 0);
select is(pg_temp.sweep(10), 'ended arrived', 'a walker who turned back early arrives after replacing the route with one that leads home');

select pg_temp.set_off(0);
select pg_temp.send(1, 0), pg_temp.send(2, 40), pg_temp.send(3, 0, 300, 400), pg_temp.send(4, 0), pg_temp.send(6, 0);
select is(pg_temp.sweep(6), 'active started', 'without a route, GPS drift does not count as leaving the start');
select pg_temp.send(10, 300), pg_temp.send(14, 0), pg_temp.send(15, 0);
select is(pg_temp.sweep(15), 'ended arrived', 'on a round trip without a route, going 300 m away and coming back counts as arriving');

select pg_temp.set_off(80);
select pg_temp.send(0.5, 32), pg_temp.send(2, 32);
select is(pg_temp.sweep(2), 'active started', 'on a walk of only 80 m, a walker who is still nearer the start than the destination has not arrived');
select pg_temp.send(3, 80), pg_temp.send(4, 80);
select is(pg_temp.sweep(4), 'ended arrived', 'on a walk of only 80 m, a minute at the destination counts as arriving');

-- The walker puts the phone away on reaching the destination, so it sends only one position from there.
create function pg_temp.reach_door(p_accuracy_m float8 default 5) returns void language sql as $$
select pg_temp.set_off(1000), pg_temp.send(6, 500), pg_temp.send(12, 1000, 0, p_accuracy_m)
$$;
select pg_temp.reach_door();
select is(pg_temp.sweep(21.9), 'active started', 'a single position at the destination does not count as arriving');
select is(pg_temp.sweep(22), 'late at_destination', 'if positions stop at the destination, the walker is asked whether they are home');
select is(
    (select i.message ->> 'reason' from core.inbox_entries as i where i.message ->> 'journey_id' = pg_temp.walk()::text),
    'at_destination', 'the question about being home is in the walker''s inbox'
);
select pg_temp.send(23, 1100, 0, 150), pg_temp.send(24, 1900, 0, 1500);
select is(pg_temp.sweep(24), 'late at_destination', 'inaccurate positions, as a phone sends from indoors, leave the question about being home open');
select is(pg_temp.sweep(27), 'ended last_seen_at_destination', 'if the walker does not answer the question, the watch ends with the reason last_seen_at_destination');
select is_empty($$select from core.alerts as a where a.journey_id = pg_temp.walk()$$, 'silence at the destination raises no alert');
select is(core.journey_snapshot(pg_temp.walk(), 0, 'exact') ->> 'reason', 'last_seen_at_destination', 'watchers see that the walker was last seen at the destination');

select pg_temp.reach_door();
select pg_temp.sweep(22);
select is(core.check_in(pg_temp.walker(), pg_temp.walk(), pg_temp.at(23)) ->> 'reason', 'arrived', 'a check-in at the destination confirms the arrival');

select pg_temp.reach_door();
select pg_temp.sweep(22);
select core.extend_watch(pg_temp.walker(), pg_temp.walk(), pg_temp.at(90), pg_temp.at(23));
select is(pg_temp.sweep(23, 33, 38, 43), 'alarm silence', 'if the walker answers the question with a new arrival time, the watch continues and can still raise an alarm');

select pg_temp.reach_door();
select pg_temp.send(13.5, 1100);
select is(pg_temp.sweep(24, 29, 34), 'alarm silence', 'if positions stop 100 m past the destination, the watch raises an alarm');

select pg_temp.reach_door(150);
select is(pg_temp.sweep(22, 27, 32), 'alarm silence', 'an inaccurate position at the destination does not count as arriving');

select pg_temp.set_off(1000, p_expected => 5);
select pg_temp.send(4, 400);
select is(pg_temp.sweep(5, 10), 'overdue overdue', 'the watch becomes overdue five minutes after the walker has missed the expected arrival');
select pg_temp.send(14.9, 1000);
select is(pg_temp.sweep(15), 'late at_destination', 'a walker who reaches the destination just before the alarm is due is asked whether they are home, and no alarm is raised');
select pg_temp.send(17, 1200);
select is(pg_temp.sweep(17), 'late overdue', 'a walker who leaves the destination again after the expected arrival time is reported as late');

select pg_temp.reach_door();
select core.end_journey(pg_temp.walker(), pg_temp.walk(), null);
select is(pg_temp.state(), 'ended arrived', 'ending the walk at the destination counts as arriving');
select pg_temp.set_off(1000), pg_temp.send(6, 500), core.end_journey(pg_temp.walker(), pg_temp.walk(), null);
select is(pg_temp.state(), 'ended journey_ended', 'ending the walk halfway does not count as arriving');
select pg_temp.set_off(1000), api.end_journey(pg_temp.walk(), arrived => true);
select is(pg_temp.state(), 'ended arrived', 'ending the walk with arrived => true counts as arriving wherever the walker is');

-- Arrival and alerts.
select pg_temp.set_off(1000), pg_temp.send(1, 80), pg_temp.sweep(11, 16, 21), pg_temp.send(22, 1000), pg_temp.send(24, 1000);
select is(pg_temp.sweep(24, 40, 50), 'alarm silence', 'reaching the destination does not end an alarm');
select pg_temp.reach_door(), api.raise_sos(gen_random_uuid(), pg_temp.walk()), pg_temp.send(14, 1000);
select is(pg_temp.sweep(14, 24, 29, 34), 'active started', 'reaching the destination does not end the watch while an SOS is open');
select is((select a.state from core.alerts as a where a.journey_id = pg_temp.walk()), 'active', 'the SOS stays active at the destination');
update core.alerts set is_duress = true, shown_ended_at = now() where ended_at is null;
select pg_temp.send(35, 1000);
select is(pg_temp.sweep(35), 'ended arrived', 'after the SOS is cancelled under duress, reaching the destination ends the watch as usual');

-- The phone never sends a position.
select pg_temp.set_off(1000, p_expected => 30);
select is(pg_temp.sweep(10, 15, 20, 29), 'active started', 'the silence timeout does not apply before the first position if the walk has an expected arrival time');
select is(pg_temp.sweep(30, 35, 40), 'alarm overdue', 'a walk without positions still becomes overdue');
select pg_temp.set_off(1000, p_expected => null);
select is(pg_temp.sweep(10, 15, 20), 'alarm silence', 'a walk without positions or an arrival time raises an alarm for silence');
select pg_temp.set_off(1000), pg_temp.send(-1, 0);
select is(pg_temp.sweep(0, 10), 'late silence', 'a position from just before the watch began starts the silence timer');

-- Replacing the route during the walk.
select pg_temp.set_off(1000, pg_temp.route(0, 0, 1000, 0));
select pg_temp.send(3 + m, 100, 200 + m * 50) from generate_series(0, 2) as m;
select is(pg_temp.sweep(5), 'late deviation', 'leaving the route is a deviation');
select is(
    core.replace_route(pg_temp.walker(), pg_temp.walk(), pg_temp.route(100, 300, 1000, 300, 1000, 0), null, pg_temp.at(6))::jsonb
    @> jsonb_build_object('state', 'active', 'is_off_route', false, 'expected_at', pg_temp.at(60), 'silence_after', '00:10:00'),
    true, 'replacing the route clears the deviation and keeps the other settings of the watch'
);
select pg_temp.send(7 + m, 200 + m * 80, 300) from generate_series(0, 2) as m;
select is(pg_temp.sweep(9), 'active settings', 'the new route is watched');
select core.replace_route(pg_temp.walker(), pg_temp.walk(), pg_temp.route(360, 300, 360, 900), pg_temp.at(30), pg_temp.at(10));
select pg_temp.send(17, 360, 900), pg_temp.send(18, 360, 900);
select is(pg_temp.sweep(18), 'ended arrived', 'a route to somewhere else changes the destination');
select throws_ok($$select api.replace_route(pg_temp.walk(), pg_temp.route(0, 0, 9, 9))$$, 'SR095', null, 'replacing the route of an ended watch is rejected');

-- Which contacts would be notified.
select pg_temp.set_off(1000);
select alike(api.my_watch(pg_temp.walk()) ->> 'notice', 'Nobody would be told%', 'my_watch warns a walker without contacts that nobody would be alerted');
select tests.name_contacts();
reset role;
update core.contacts set state = 'withdrawn' where name = 'Joe';
select set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', pg_temp.walker())::text, true);
select set_eq(
    $$select c ->> 'name' from json_array_elements(api.my_watch(pg_temp.walk()) -> 'would_tell') as c$$,
    array['Mum', 'Ben'], 'the field would_tell lists the contacts who have accepted their invitation'
);
select is(api.my_watch(pg_temp.walk()) ->> 'notice', null, 'my_watch shows no warning to a walker who has contacts');

-- Messages to the walker and the contacts on arrival.
insert into core.users (user_id, email, email_verified_at, password_hash, language)
values (pg_temp.walker(), 'zoe@mail.example', now(), '$argon2id$x', 'en');
select pg_temp.reach_door(), pg_temp.sweep(22, 27);
select is(tests.sent('zoe@mail.example') ->> 'template', 'are_you_home', 'the question about being home is e-mailed to the walker');
select isnt(tests.sent('ben@mail.example') ->> 'template', 'last_seen_at_destination', 'by default contacts get no arrival message');
select pg_temp.set_off(1000), api.watch_journey(pg_temp.walk(), tell_arrival => true), pg_temp.send(12, 1000), pg_temp.sweep(241, 246);
select is(tests.sent('ben@mail.example') ->> 'template', 'last_seen_at_destination', 'with tell_arrival contacts get an arrival message');
select pg_temp.set_off(1000), api.watch_journey(pg_temp.walk(), tell_arrival => true);
select api.end_journey(pg_temp.walk(), arrived => true);
select is(tests.sent('+442079460123') ->> 'template', 'arrived', 'with tell_arrival contacts get a message when the app ends the walk as arrived');

select * from finish();
rollback;
