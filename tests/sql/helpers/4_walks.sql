-- Helpers for walks, their positions and their watches.

create function tests.walk_id(p_n integer default 1) returns uuid language sql immutable as $$select ('00000000-0000-7000-8000-' || lpad(p_n::text, 12, '0'))::uuid$$;

create function tests.record(p_points text) returns jsonb language sql as $$
select api.record_points('00000000-0000-7000-8000-000000000001', p_points::json)::jsonb
$$;

-- Drop the partition for the day that was p_days days ago. This must run as the table's owner.
create function tests.remove_period(p_days integer) returns void language plpgsql as $$
begin
    execute format('drop table %s', (
        select p.period from core.periods('core.journey_points') as p
        where p.lower_bound = date_trunc('day', now(), 'UTC') - make_interval(days => p_days)));
end
$$;

create function tests.walker() returns uuid language sql immutable as $$select '00000000-0000-4000-8000-000000000001'::uuid$$;

create function tests.at(p_minutes float8) returns timestamptz language sql stable as $$
select date_trunc('second', now()) - interval '4 hours' + p_minutes * interval '1 minute'
$$;

-- The walk that tests.set_off began last. The test must create the temporary sequence walks.
create function tests.this_walk() returns uuid language sql as $$select ('00000000-0000-7000-8000-' || lpad(currval('walks'::text)::text, 12, '0'))::uuid$$;

-- End the previous walk, then start and watch a new one from (0, 0) to (p_to, 0). The watch allows 10 minutes without a
-- position, and gives the walker 5 minutes to react to a warning.
create function tests.set_off(p_to float8, p_route text default null, p_expected float8 default 60) returns void
language plpgsql as $$
begin
    update core.alerts set state = 'resolved', ended_at = now() where ended_at is null;
    perform core.end_journey(tests.walker(), j.journey_id, null, false) from core.journeys as j where j.ended_at is null;
    perform nextval('walks');
    perform core.start_journey(tests.walker(), tests.this_walk(), st_x(o), st_y(o), st_x(d), st_y(d), tests.at(0))
    from tests.town_point(0, 0) as o, tests.town_point(p_to, 0) as d;
    perform core.watch_journey(
        tests.walker(), tests.this_walk(), tests.at(0), tests.at(p_expected), null, '10 minutes', '5 minutes', 15, p_route, 100,
        tests.at(0)
    );
end
$$;

create function tests.point(
    p_minutes float8, p_x float8, p_y float8 default 0, p_accuracy_m float8 default 5, p_battery float8 default null
) returns json language sql as $$
select json_build_object(
    'recorded_at', tests.at(p_minutes), 'lon', st_x(p), 'lat', st_y(p), 'accuracy_m', p_accuracy_m, 'battery_pct', p_battery
) from tests.town_point(p_x, p_y) as p
$$;

create function tests.send(
    p_minutes float8, p_x float8, p_y float8 default 0, p_accuracy_m float8 default 5, p_battery float8 default null
) returns void language sql as $$
select core.record_points(tests.walker(), tests.this_walk(), json_build_array(tests.point(p_minutes, p_x, p_y, p_accuracy_m, p_battery)))
$$;

create function tests.state() returns text language sql as $$
select concat_ws(' ', w.state, w.reason) from core.watches as w where w.journey_id = tests.this_walk()
$$;

-- Run the worker's periodic check of watches (the sweep) at each of these minutes, and return the watch's final state
-- and reason.
create function tests.sweep(variadic p_minutes float8[]) returns text language plpgsql as $$
declare
    v_minute float8;
begin
    set local session authorization worker;
    foreach v_minute in array p_minutes loop
        perform tasks.sweep_journeys(tests.at(v_minute));
        perform tasks.sound_alarm(tests.at(v_minute));
    end loop;
    reset session authorization;
    return tests.state();
end
$$;

create function tests.work_after(p_time interval) returns text[] language sql security definer as $$
select tasks.sweep_journeys(now() + p_time);
select tasks.sound_alarm(now() + p_time);
select tests.work();
$$;
