-- Invalid points are quarantined with a reason, and the rest of their batch is stored.
select plan(22);

create function pg_temp.point(p_recorded_at text, p_lon text default '-77.03', p_lat text default '38.9', p_more text default '') returns text language sql as $$
select format('{"recorded_at":%s,"lon":%s,"lat":%s%s}', p_recorded_at, p_lon, p_lat, p_more)
$$;
create function pg_temp.reason(p_point text) returns text language sql as $$
select tests.record(format('[%s]', p_point)) #>> '{quarantined,0,reason}'
$$;
create function pg_temp.ago(p_ago interval) returns text language sql as $$
select to_json(to_char((now() - p_ago) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'))::text
$$;
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9);

select throws_ok($$select tests.record('[]')$$, 'SR020', null, 'an empty batch is rejected');
select throws_ok($$select tests.record('{}')$$, 'SR019', null, 'a batch that is not an array is rejected');
select throws_ok($$select tests.record(null)$$, 'SR019', null, 'a null batch is rejected');
select throws_ok(
    $$select tests.record((select json_agg(n)::text from generate_series(1, 100000) as n))$$, 'SR017', null, 'a batch of 100,000 points is rejected'
);

select is(pg_temp.reason(pg_temp.point('"1970-01-01T00:00:00Z"')), 'time', 'a point from 1970 is quarantined');
select is(pg_temp.reason(pg_temp.point(pg_temp.ago('-1 hour'))), 'time', 'a point from the future is quarantined');
select is(pg_temp.reason(pg_temp.point(format('"%s"', now()::timestamp))), 'time', 'a time without a zone is quarantined');
select is(pg_temp.reason(pg_temp.point('1700000000')), 'time', 'a number in place of a time is quarantined');
select is(pg_temp.reason(pg_temp.point(pg_temp.ago('0'), '"NaN"')), 'position', 'a longitude of NaN is quarantined');
select is(pg_temp.reason(pg_temp.point(pg_temp.ago('0'), '500')), 'position', 'a longitude of 500 is quarantined');
select is(pg_temp.reason(pg_temp.point(pg_temp.ago('0'), 'null')), 'position', 'a point without a longitude is quarantined');
select is(pg_temp.reason(pg_temp.point(pg_temp.ago('0'), '38.9', '-77.03')), 'far', 'a point with longitude and latitude swapped is quarantined with the reason "far"');
select is(
    (
        select array_agg(distinct pg_temp.reason(p.point))
        from unnest(array[
            '3', 'null', '[]', '"x"', pg_temp.point('"2026-13-45T00:00:00Z"'), pg_temp.point(pg_temp.ago('0'), '"west"'),
            pg_temp.point(pg_temp.ago('0'), '1e999'), pg_temp.point('"\u0000"'), pg_temp.point(pg_temp.ago('0'), '[1]')
        ]) as p (point)
    ),
    '{unreadable}', 'non-objects, impossible dates, bad numbers and null bytes are quarantined as unreadable'
);

-- A batch mixes invalid points with two valid ones. The two valid points give their times in different formats.
select is(
    tests.record(format(
        '[%s,7,%s,%s,%s]', pg_temp.point(pg_temp.ago('1 min')), pg_temp.point(pg_temp.ago('2 min'), '"NaN"'),
        pg_temp.point(to_json(now() - interval '3 min')::text), pg_temp.point('"x"')
    )),
    '{"accepted": 2, "duplicates": 0, "quarantined": [{"index": 1, "reason": "unreadable"}, {"index": 2, "reason": "position"}, {"index": 4, "reason": "time"}]}',
    'the valid points of a mixed batch are stored, and the invalid ones are quarantined'
);
select is(
    tests.record(format('[%s,7]', pg_temp.point(pg_temp.ago('1 min')))),
    '{"accepted": 0, "duplicates": 1, "quarantined": [{"index": 1, "reason": "unreadable"}]}',
    'a retry reports duplicates and the same quarantined point'
);
reset role;
select is(
    (
        select count(*) from core.point_quarantine
        where point::text = '7'
    ),
    1::bigint, 'a retried invalid point is quarantined once'
);

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select tests.record(format('[%s]', pg_temp.point(pg_temp.ago('4 min'), p_more => ',"speed_mps":1.5,"accuracy_m":-1,"battery_pct":140,"other":1')));
reset role;
select results_eq(
    $$select speed_mps, accuracy_m, battery_pct from core.journey_points where recorded_at < now() - interval '210 seconds'$$,
    $$values (1.5::real, -1::real, null::real)$$, 'an impossible battery level is stored as null, but a negative accuracy is kept because it marks an invalid GPS fix'
);
select is(current_setting('synchronous_commit'), 'on', 'the commit of positions waits for a standby');

-- Phones that give times in whole seconds can send several positions with the same time.
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select is(
    tests.record(format('[%s,%s]', pg_temp.point(pg_temp.ago('7 min')), pg_temp.point(pg_temp.ago('7 min'), '-77.0301')))
    || tests.record(format('[%s]', pg_temp.point(pg_temp.ago('7 min'), '-77.0302'))),
    '{"accepted": 1, "duplicates": 0, "quarantined": []}', 'a different position with the same time is accepted'
);
select is(
    tests.record(format(
        '[%s,%s,%s]', pg_temp.point(pg_temp.ago('7 min')), pg_temp.point(pg_temp.ago('7 min'), '-77.0301'),
        pg_temp.point(pg_temp.ago('7 min'), '-77.0302')
    )),
    '{"accepted": 0, "duplicates": 3, "quarantined": []}', 'resent positions with the same time are recognised as duplicates'
);
reset role;
select is(
    (
        select array_agg(round(st_x(geom)::numeric, 4) order by st_x(geom) desc) from core.journey_points
        where recorded_at between now() - interval '7 min 1 second' and now() - interval '6 min 59 seconds'
    ),
    array[-77.03, -77.0301, -77.0302], 'all three positions with the same time are stored'
);
select ok(
    (
        select max(recorded_at) - min(recorded_at) < interval '10 milliseconds' from core.journey_points
        where recorded_at between now() - interval '7 min 1 second' and now() - interval '6 min 59 seconds'
    ),
    'positions with the same time are stored less than 10 ms apart'
);
