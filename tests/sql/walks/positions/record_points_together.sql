-- Tests record_points_together, which stores many people's small record_points requests ("calls") in one transaction.
-- It returns one response per call. A null response means that the call was not handled, and is left to the ordinary
-- path: a separate call of api.record_points.
select plan(47);

create function pg_temp.at(p_point text) returns text language sql as $$
select format('{"recorded_at":"%s","lon":-77.03,"lat":38.9%s}', to_char(now() at time zone 'UTC' - interval '1 hour', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'), p_point)
$$;
-- Each call is {"by": number of the person, "to": number of the journey, "points": [...]}.
create function pg_temp.together(p_calls text) returns text[] language sql security definer as $$
select core.record_points_together(
    array_agg(format('00000000-0000-4000-8000-%s', lpad(c.by::text, 12, '0'))::uuid order by c.nth),
    json_agg(json_build_object('journey_id', format('00000000-0000-7000-8000-%s', lpad(c.to::text, 12, '0')), 'points', c.points) order by c.nth)
)
from rows from (json_to_recordset(p_calls::json) as (by integer, "to" integer, points json)) with ordinality as c (by, "to", points, nth)
$$;
create function pg_temp.plain(p_accepted integer, p_duplicates integer default 0) returns text language sql as $$
select format('{"accepted" : %s, "duplicates" : %s, "quarantined" : []}', p_accepted, p_duplicates)
$$;
create function pg_temp.stored() returns bigint language sql as $$ select count(*) from core.journey_points $$;

-- Drop the partition of three days ago, for the tests of a missing partition below.
select tests.remove_period(3);
insert into core.journeys (journey_id, user_id, cell, started_at, origin, ended_at, erasing_since)
select
    format('00000000-0000-7000-8000-%s', lpad(n::text, 12, '0'))::uuid,
    format('00000000-0000-4000-8000-%s', lpad(greatest(1, n - 1)::text, 12, '0'))::uuid,
    'dqcjr',
    now() - interval '2 hours',
    'srid=4326;point(-77.03 38.9)',
    case when n = 4 then now() - interval '90 minutes' end,
    case when n = 5 then now() end
from generate_series(1, 6) as n;
-- Person 1 has journeys 1 and 2. Person 2 has journey 3. Person 3 has journey 4, which has ended. Person 4 has journey
-- 5, which is being erased.

select is(
    pg_temp.together(format('[{"by":1,"to":1,"points":[%s]},{"by":2,"to":3,"points":[%s]}]', pg_temp.at(''), pg_temp.at(',"speed_mps":2000'))),
    array[pg_temp.plain(1), pg_temp.plain(1)], 'the points of two people are stored together'
);
select results_eq(
    $$select journey_id, user_id, cell = 'dqcjr', round(st_x(geom)::numeric, 2), speed_mps from core.journey_points order by 1$$,
    $$values ('00000000-0000-7000-8000-000000000001'::uuid, '00000000-0000-4000-8000-000000000001'::uuid, true, -77.03, null::real),
      ('00000000-0000-7000-8000-000000000003', '00000000-0000-4000-8000-000000000002', true, -77.03, null)$$,
    'each point is stored with the user id of the person who sent it'
);
select results_eq(
    $$select journey_id, cells, points_from <= now() - interval '1 hour', points_until > now() - interval '1 hour',
        points_until - points_from from core.journeys where points_from is not null order by 1$$,
    $$values ('00000000-0000-7000-8000-000000000001'::uuid, array['dqcjr'], true, true, interval '1 day'),
      ('00000000-0000-7000-8000-000000000003', array['dqcjr'], true, true, interval '1 day')$$,
    'each journey records the geohash cells and the time range of its points'
);
select is(
    pg_temp.together(format(
        '[{"by":1,"to":1,"points":[%1$s]},{"by":2,"to":3,"points":[%1$s,%2$s]}]',
        pg_temp.at(''),
        replace(pg_temp.at(format(',"recorded_at":%s', to_json(now() - interval '40 minutes'))), '38.9', '38.99')
    )),
    array[null, pg_temp.plain(1, 1)], 'a resent point counts as a duplicate, and a call with only duplicates is left to the ordinary path'
);
select is(
    (
        select cells from core.journeys
        where journey_id = '00000000-0000-7000-8000-000000000003'
    ), array['dqcjr', 'dqcjz'
    ], 'a point in a new cell adds that cell to the journey'
);
select is(
    pg_temp.together(format('[{"by":1,"to":2,"points":[%1$s,%1$s]},{"by":1,"to":2,"points":[%1$s]},{"by":1,"to":2,"points":[%1$s]}]', pg_temp.at(''))),
    array[null, null, null]::text[], 'the calls for a journey are left to the ordinary path if two of its points have the same time'
);

create function pg_temp.ago(p_seconds integer, p_accuracy_m integer) returns text language sql as $$
select pg_temp.at(format(',"recorded_at":%s,"accuracy_m":%s', to_json(now() - p_seconds * interval '1 second'), p_accuracy_m))
$$;
select is(
    pg_temp.together(format(
        '[{"by":5,"to":6,"points":[%s,%s]},{"by":5,"to":6,"points":[%s]}]', pg_temp.ago(30, 500), pg_temp.ago(100, 8), pg_temp.ago(40, 100)
    )),
    array[pg_temp.plain(2), pg_temp.plain(1)], 'two calls for one journey are stored, in any order of time'
);
select results_eq(
    $$select accuracy_m from core.live_positions where journey_id = '00000000-0000-7000-8000-000000000006'$$,
    array[100::real], 'a poor position is shown once it is a minute newer than the good one, but a useless one is not'
);
select is(
    pg_temp.together(format('[{"by":5,"to":6,"points":[%s,%s]}]', pg_temp.ago(30, 500), pg_temp.ago(20, 8))),
    array[pg_temp.plain(1, 1)], 'a resent point that is newer than the live position counts as a duplicate'
);

-- If a call has any problem, none of its points are stored. The other calls in the group are still stored.
prepare among_others (text) as
select pg_temp.together(format(
    '[{"by":1,"to":1,"points":[%1$s]},%2$s,{"by":2,"to":3,"points":[%1$s]}]',
    pg_temp.at(format(',"recorded_at":%s', to_json(now() - interval '1 hour' - pg_temp.stored() * interval '1 second'))), $1
));
create function pg_temp.left_out(p_call text, p_what text) returns setof text language plpgsql as $$
declare
    v_before bigint := pg_temp.stored();
    v_answers text [];
begin
    execute format('execute among_others (%L)', p_call) into v_answers;
    return next is(
        row (v_answers, pg_temp.stored() - v_before),
        row (array[pg_temp.plain(1), null, pg_temp.plain(1)], 2::bigint), 'left to the ordinary path: ' || p_what
    );
end
$$;
select pg_temp.left_out(format('{"by":2,"to":1,"points":[%s]}', replace(pg_temp.at(''), '38.9', '38.95')), 'a point for a journey of somebody else');
select pg_temp.left_out(format('{"by":7,"to":9,"points":[%s]}', pg_temp.at('')), 'a point for an unknown journey');
select pg_temp.left_out(format('{"by":4,"to":5,"points":[%s]}', pg_temp.at('')), 'a point of a person who is being erased');
select pg_temp.left_out(format('{"by":3,"to":4,"points":[%s]}', pg_temp.at('')), 'a point after the end of its journey');
select pg_temp.left_out(format('{"by":1,"to":2,"points":[%s,{}]}', replace(pg_temp.at(''), '38.9', '38.97')), 'a call with one invalid point');
select pg_temp.left_out(format('{"by":1,"to":2,"points":[%s]}', p.point), 'the point ' || p.point)
from (
    values
    ('7'), ('[]'), (pg_temp.at(',"lon":"west"')), (pg_temp.at(',"lat":1e999')), (pg_temp.at(',"lat":91')), (pg_temp.at(',"lon":500')),
    (pg_temp.at(',"lon":"NaN"')), (pg_temp.at(',"lon":null')), (pg_temp.at(',"lat":32.9')), (pg_temp.at(',"lon":38.9,"lat":-77.03')),
    (pg_temp.at(',"recorded_at":null')), (pg_temp.at(',"recorded_at":"2026-13-45T00:00:00Z"')), (pg_temp.at(',"recorded_at":"2026-11-23T12:00:00"')),
    (pg_temp.at(',"recorded_at":"1970-01-01T00:00:00Z"')), (pg_temp.at(',"recorded_at":"2099-01-01T00:00:00Z"'))
) as p (point);
select pg_temp.left_out(format('{"by":1,"to":2,"points":%s}', p.points), 'the points ' || p.points)
from (values ('null'), ('[]'), ('{}'), ('"many"')) as p (points);
select pg_temp.left_out(
    format('{"by":1,"to":2,"points":[%s]}', pg_temp.at(format(',"recorded_at":%s', to_json(now() - interval '3 days')))), 'a point whose day has no partition'
);
select pg_temp.left_out(
    format('{"by":1,"to":2,"points":[%s,%s]}', pg_temp.at(format(',"recorded_at":%s', to_json(now() - interval '3 days'))), '7'), 'a point without a partition together with an unreadable point'
);

update core.journeys set clock_ahead_by = '5 minutes'
where journey_id = '00000000-0000-7000-8000-000000000006';
select pg_temp.left_out(format('{"by":5,"to":6,"points":[%s]}', pg_temp.ago(10, 8)), 'a point of a phone whose clock was fast');
create temporary view inserts as
select sum(pg_stat_get_xact_tuples_inserted(relid)) as attempts from pg_partition_tree('core.journey_points');
create temporary table earlier as select attempts from inserts;
select is(
    core.record_points(
        '00000000-0000-4000-8000-000000000005', '00000000-0000-7000-8000-000000000006', format('[%s,7]', pg_temp.ago(-290, 8))::json
    ) ->> 'accepted',
    '1', 'the ordinary path stores a point of that phone, also beside an unreadable one'
);
select results_eq('select attempts from inserts', 'select attempts + 1 from earlier', 'it inserts that point only once');

revoke execute on function api.record_points(uuid, json) from authenticated;
select is(
    pg_temp.together(format('[{"by":1,"to":1,"points":[%s]}]', replace(pg_temp.at(''), '38.9', '38.91'))), array[null::text], 'nothing is stored if users have lost the right to call record_points'
);
grant execute on function api.record_points(uuid, json) to authenticated;

-- Privileges.
select set_eq(
    $$select r.rolname::text from pg_roles as r where not r.rolsuper and has_function_privilege(r.oid, 'core.record_points_together(uuid[], json)', 'execute')$$,
    $$values ('authenticator'), ('saferoute_ingest'), ('saferoute_owner')$$, 'only the API''s login role, saferoute_ingest and saferoute_owner can call record_points_together'
);
select
    throws_ok(
        format($$set local role %I; select core.record_points_together(array[gen_random_uuid()], '[{}]')$$, r), '42501', null, r || ' cannot call record_points_together'
    )
from unnest(array['web_anon', 'authenticated', 'saferoute_api', 'operator']) as r;
set local role saferoute_ingest;
select throws_ok('select geom from core.journey_points', '42501', null, 'the ingest role cannot read positions');
select throws_ok('update core.journey_points set user_id = user_id', '42501', null, 'the ingest role cannot update positions');
select throws_ok('delete from core.journeys', '42501', null, 'the ingest role cannot delete journeys');
reset role;
