-- Each walker is on course at second 120, and then meets the quickest way to an event.
select plan(10);

create temporary table walkers as
select
    name,
    gen_random_uuid() as id
from unnest('{calm, alone, together, high_floor, fenced, unheard, fast_clock, still, deadline}'::text[]) as name;

create function pg_temp.fix(p_second float8, p_east float8, p_north float8, p_battery real) returns json
language sql as $$
select json_build_array(json_build_object(
    'recorded_at', tests.at(p_second / 60), 'lon', 10 + p_east / 111320, 'lat', p_north / 110574,
    'battery_pct', p_battery
))
$$;

create function pg_temp.has_event(p_name text, p_event text) returns boolean language sql as $$
select exists (
    select from core.journey_events as e inner join walkers as w on e.journey_id = w.id
    where w.name = p_name and p_event in (e.event, e.reason)
)
$$;

do $$
begin
    perform
        core.start_journey(id, id, 10, 0, null, null, tests.at(0)),
        core.watch_journey(
            id, id, null, tests.at(case name when 'deadline' then 140 / 60.0 else 60 end), null, null, '2 min',
            case name when 'high_floor' then 50 else 15 end,
            '{"type": "LineString", "coordinates": [[10, 0], [10.02, 0]]}', 30, tests.at(0), false,
            case name when 'still' then interval '70 s' end
        ),
        core.record_points(id, id, pg_temp.fix(60, 200, 0, 80)),
        core.record_points(id, id, pg_temp.fix(case name when 'unheard' then 100 else 109 end, 210, 0, 80))
    from walkers;
    perform tasks.sweep_journeys(tests.at(2));

    perform core.add_geofence(id, id, id, 'leave', null, null, 10, 0, 230, null) from walkers where name = 'fenced';
    perform core.record_points(w.id, w.id, pg_temp.fix(p.second, p.east, p.north, p.battery), tests.at(2.25))
    from (
        values
        ('calm', 130, 240, 0, 80), ('alone', 130, 240, 0, 9), ('high_floor', 130, 240, 0, 40),
        ('fenced', 121, 215, 0, 80), ('fenced', 135, 300, 0, 80), ('still', 132, 210, 0, 80),
        ('unheard', 102, 210, 60, 80), ('unheard', 120, 210, 70, 80), ('unheard', 133, 210, 80, 80),
        ('fast_clock', 110, 210, 60, 80), ('fast_clock', 125, 210, 70, 80), ('fast_clock', 140, 210, 80, 80)
    ) as p (name, second, east, north, battery)
    inner join walkers as w using (name);
    perform core.record_points_together(
        array[id], json_build_array(json_build_object('journey_id', id, 'points', pg_temp.fix(130, 240, 0, 9)))
    )
    from walkers where name = 'together';
end
$$;

select is(tasks.sweep_journeys(tests.at(2.25)) ->> 'looked', '8', 'only the calm walker skips the next check');
select ok(pg_temp.has_event('alone', 'battery_low'), 'a battery that drops suddenly is noticed after 15 s');
select ok(pg_temp.has_event('together', 'battery_low'), 'it is also noticed in a group of uploads');
select ok(pg_temp.has_event('high_floor', 'battery_low'), 'it is also noticed if her own floor is high');
select ok(pg_temp.has_event('fenced', 'geofence'), 'a new geofence counts from the next check');
select ok(pg_temp.has_event('unheard', 'deviation'), 'a deviation that began during a gap is found');
select ok(pg_temp.has_event('still', 'stopped'), 'a stop that a new position proves is found');

select tasks.sweep_journeys(tests.at(140 / 60.0)) is null;
select ok(pg_temp.has_event('fast_clock', 'deviation'), 'the deviation of a phone with a fast clock is on time');
select ok(pg_temp.has_event('deadline', 'overdue'), 'a deadline between two checks is on time');

select tasks.sweep_journeys(tests.at(2.5)) is null;
select is(
    (
        select w.heard_at from core.watches as w inner join walkers as n on w.journey_id = n.id
        where n.name = 'calm'
    ),
    tests.at(130 / 60.0),
    'the positions of the calm walker are read after 30 s'
);
