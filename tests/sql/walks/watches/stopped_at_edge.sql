-- Noise does not delay the warning for a walker who has stopped, wherever she lies.
select plan(4);

-- Return the seconds until a warning is due, or null if none is within half an hour. She walks north for p_metres and
-- then lies still. A position comes every 10 s, with normal noise of 5 m along each axis.
create function pg_temp.warned_after(p_mps float8, p_metres float8) returns float8 language plpgsql as $$
declare
    v_watch core.watches;
    v_point core.journey_points;
begin
    v_watch.starts_at := now();
    v_watch.still_after := '5 minutes';
    v_watch.is_riding := false;
    v_point.accuracy_m := 8;
    for v_s in 0..1800 by 10 loop
        v_point.recorded_at := now() + make_interval(secs => v_s);
        v_point.geom := st_point(
            5 * sqrt(-2 * ln(1 - random())) * cos(2 * pi() * random()) / 111195,
            (least(p_metres, v_s * p_mps) + 5 * sqrt(-2 * ln(1 - random())) * cos(2 * pi() * random())) / 111195, 4326
        );
        v_watch := (core.follow_points(v_watch, array[v_point])).watch;
        if (core.next_concern(v_watch)).cause = 'stopped' then
            return v_s;
        end if;
    end loop;
    return null;
end
$$;

select setseed(0.5);
create temporary table collapses as
select pg_temp.warned_after(1.35, m) - m / 1.35 as seconds from generate_series(30, 229) as m;
select is_empty('select * from collapses where seconds is null or seconds > 345', 'each collapse is noticed in time');
select is_empty('select * from collapses where seconds < 240', 'no collapse is reported much too early');
select is(count(pg_temp.warned_after(0.25, 1000)), 0::bigint, 'a very slow walker has not stopped')
from generate_series(1, 20);

select core.start_journey(tests.id(0), tests.id(1), -77.03, 38.9, -77.03, 38.99, now() - interval '1 hour');
select core.watch_journey(
    tests.id(0), tests.id(1), null, null, null, '10 minutes', '5 minutes', null, null, null, now() - interval '1 hour',
    false, '5 minutes'
);
-- She stops 48 m from her first position. After four minutes, one position is 5 m further on.
do $$
begin
    for v_s in 0..360 by 10 loop
        perform core.record_points(tests.id(0), tests.id(1), json_build_array(json_build_object(
            'recorded_at', now() - make_interval(secs => 3600 - v_s), 'lon', -77.03, 'accuracy_m', 8,
            'lat', 38.9 + case v_s when 280 then 53 else least(48, v_s * 1.2) end / 111195
        )));
        perform core.sweep_journeys(now() - make_interval(secs => 3600 - v_s), 10);
    end loop;
end
$$;
select is(w.state || ' ' || w.reason, 'late stopped', 'the sweep warns her in time') from core.watches as w;
