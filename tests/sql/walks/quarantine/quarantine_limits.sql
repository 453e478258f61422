-- One person cannot fill the disk with quarantined points or with the parameters of report requests.
select plan(7);

select tests.zoe();
select api.start_journey('0192f0c1-0000-7000-8000-000000000001', -1.99, 51.21);
select is(
    api.record_points('0192f0c1-0000-7000-8000-000000000001', json_build_array(
        json_build_object('recorded_at', now(), 'lon', repeat('🙂', 200000), 'lat', 51.21),
        json_build_object('recorded_at', now(), 'lon', 51.21, 'lat', -1.99, 'photo', repeat('x', 200000))
    ))::jsonb -> 'quarantined',
    '[{"index": 0, "reason": "unreadable"}, {"index": 1, "reason": "far"}]', 'oversized invalid points are listed as quarantined in the response, like any others'
);
select throws_ok(
    $$select api.request_report(gen_random_uuid(), 'export', '{"padding": "x"}')$$, 'SR018', null,
    'an unknown report parameter is rejected'
);
reset role;
select cmp_ok(max(octet_length(point::text)), '<=', 1100, 'a quarantined point is cut to about 1 kB') from core.point_quarantine;
select is(point ->> 'lon', '51.21', 'a large but readable point keeps its coordinates, so it can be fixed')
from core.point_quarantine
where reason = 'far';

insert into core.point_quarantine (journey_id, user_id, reason, point, digest)
select
    q.journey_id,
    q.user_id,
    'time',
    '{}',
    gen_random_uuid()
from core.point_quarantine as q, generate_series(1, 19997)
where q.reason = 'far';
select tests.zoe();
select is(
    json_array_length(api.record_points('0192f0c1-0000-7000-8000-000000000001', '[{"lon": 1}, {"lon": 2}]') -> 'quarantined'),
    2, 'invalid points are still listed in the response once the person''s quarantine is full'
);
reset role;
select is(count(*), 20000::bigint, 'at most 20,000 points of one person are kept in the quarantine') from core.point_quarantine;

select is(
    length(tests.error_detail($$select core.fail('SR018', repeat('x', 100000))$$, 'SR018')), 500,
    'the details of an error are cut to 500 characters'
);
