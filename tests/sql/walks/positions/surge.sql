-- A session keeps the plans of uploads, so those of a quiet hour must also serve a crowd.
select plan(2);

create function pg_temp.upload() returns text language sql volatile as $$
select (core.record_points_together(array[tests.walker()], json_build_array(json_build_object(
    'journey_id', tests.walker(),
    'points', json_build_array(json_build_object('recorded_at', clock_timestamp(), 'lon', -8.6, 'lat', 41.15))
))))[1]::json ->> 'accepted'
$$;
select core.start_journey(tests.walker(), tests.walker(), -8.6, 41.15, null, null, null);
select pg_temp.upload();
analyze core.journeys, core.live_positions;
select is(pg_temp.upload(), '1', 'an upload is stored in a quiet hour');

select count(core.start_journey(gen_random_uuid(), gen_random_uuid(), -8.6, 41.15, null, null, null))
from generate_series(1, 200);
insert into core.live_positions (journey_id, user_id, recorded_at, geom)
select
    j.journey_id,
    j.user_id,
    now(),
    j.origin
from core.journeys as j
on conflict do nothing;
select cmp_ok(
    tests.rows_read('none', 'select pg_temp.upload()'), '<', 20::numeric, 'an upload does not read the crowd''s rows'
);
