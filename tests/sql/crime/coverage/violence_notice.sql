-- Some publishers withhold the locations of violent crimes. Every response that rates a walk from such data must say so
-- in a notice.
select plan(7);

select tests.add_streets();
create function pg_temp.notices() returns table (answer text, notice text)
language sql stable
as $$
select a.answer, a.body ->> 'notice'
from tests.town_point(0, 0) as f, tests.town_point(600, 0) as t, st_asgeojson(st_makeline(f, t)) as line, lateral (
    values
    ('safe_routes', tests.routes(0, 0, 600, 0)),
    ('route_safety', api.route_safety(line, '2020-06-01 22:30+01')::jsonb),
    ('report', tasks.route_safety(line, '2020-06-01T22:30+01:00')::jsonb),
    ('safest_departure', api.safest_departure(st_x(f), st_y(f), st_x(t), st_y(t), '2020-06-01 21:40+01', 1)::jsonb)
) as a (answer, body)
$$;
create function pg_temp.outside_notice(p_ours jsonb) returns text
language sql stable
as $$
select tasks.outside_routes(p_ours::json, json_build_array(json_build_object('duration_s', 900, 'polyline', st_asencodedpolyline(
    st_makeline(array[tests.town_point(0, 0), tests.town_point(300, -200), tests.town_point(600, 0)]), 6))), 'osrm', '') ->> 'notice'
$$;

select tests.add_coverage('Gridton', 'here', '{[2019-01-01 UTC, 2020-01-01 UTC)}');
select is_empty('select * from pg_temp.notices() where notice is not null', 'there is no notice if the data includes usable violent crimes');

insert into core.source_violence select
    'here',
    city_id,
    '{}',
    false
from core.cities;
select matches(notice, 'no usable violent crime', answer || ' has the notice') from pg_temp.notices();
select is(pg_temp.outside_notice(tests.routes(0, 0, 600, 0)), null, 'outside_routes does not repeat the notice if the response with our own walks already has it');
select matches(
    pg_temp.outside_notice(tests.routes(0, 0, 600, 0) - 'notice'), 'no usable violent crime', 'outside_routes adds the notice if the response with our own walks lacks it'
);
