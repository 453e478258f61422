-- Replaying moves quarantined points into their journey once they can be stored, for example after a missing partition
-- has been created.
select plan(15);

create function pg_temp.point(p_ago interval, p_lon text default '-77.03', p_lat text default '38.9') returns text language sql as $$
select format('{"recorded_at":%s,"lon":%s,"lat":%s}', to_json(now() - p_ago), p_lon, p_lat)
$$;
select tests.remove_period(d) from unnest(array[5, 6, 20]) as d;

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9, started_at => now() - interval '25 days');
select tests.record(format(
    '[%s,%s,%s,%s,%s]', pg_temp.point('4 days'), pg_temp.point('20 days'), pg_temp.point('5 days', '-77.5'), pg_temp.point('6 days'),
    pg_temp.point('0', '38.9', '-77.03')
));
reset role;
select is(core.replay_points('period'), 0::bigint, 'nothing is replayed while the partitions are missing');
select is((select count(*) from core.point_quarantine), 4::bigint, 'a failed replay keeps all points in the quarantine');
select core.make_period('core.journey_points', now() - make_interval(days => d)) from unnest(array[5, 6]) as d;
select is(core.replay_points('period', 1), 1::bigint, 'a replay respects its limit and skips points that cannot be stored');
select is(core.replay_points('period'), 1::bigint, 'the next replay stores the remaining point that has a partition');
select is(core.replay_points('period'), 0::bigint, 'points without a partition are not replayed');
select results_eq(
    'select reason, count(*) from core.point_quarantine group by 1 order by 1',
    $$values ('far', 1::bigint), ('period', 1)$$, 'points that cannot be stored stay in the quarantine'
);
select results_eq(
    $$select round(extract(epoch from now() - recorded_at) / 86400), round(st_x(geom)::numeric, 2), user_id::text
    from core.journey_points order by 1$$,
    $$values (4::numeric, -77.03, '00000000-0000-4000-8000-000000000001'), (5, -77.5, '00000000-0000-4000-8000-000000000001'),
    (6, -77.03, '00000000-0000-4000-8000-000000000001')$$,
    'each point is stored once, for its walker'
);
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select is(
    json_array_length(api.journey_track('00000000-0000-7000-8000-000000000001') #> '{geometry,coordinates}'), 3,
    'the walker''s track includes the replayed points'
);
reset role;

-- The phone resends a quarantined point, and this time it is stored.
select tests.remove_period(5);
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select tests.record(format('[%s]', pg_temp.point('5 days', '-77.5')));
reset role;
select core.make_period('core.journey_points', now() - interval '5 days');
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select is(tests.record(format('[%s]', pg_temp.point('5 days', '-77.5'))) ->> 'accepted', '1', 'a resent point is stored while its copy is still quarantined');
reset role;
select is(core.replay_points('period'), 1::bigint, 'a quarantined copy of a point that is already stored is counted as replayed');
select is((
    select count(*) from core.journey_points
    where recorded_at = now() - interval '5 days'
), 1::bigint, 'replaying an already stored point adds no duplicate');

-- A replay stores the fixed version of a point. It checks the point's time against the time when the point arrived, not
-- against the present, so a point dated in the future does not become valid by waiting. The column recorded_at is set
-- to null here, as it is in rows written by earlier releases.
update core.point_quarantine set fixed = json_build_object('recorded_at', recorded_at, 'lon', -77.03, 'lat', 38.9), recorded_at = null
where reason = 'far';
select is(core.replay_points('far'), 1::bigint, 'a point that was fixed is stored');
select is((
    select round(st_x(geom)::numeric, 2) from core.journey_points
    where recorded_at = now()
), -77.03, 'the stored point has the fixed coordinates');
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select tests.record(format('[%s]', pg_temp.point('-1 hour')));
reset role;
select is(core.replay_points('time'), 0::bigint, 'a point from the future stays in the quarantine');
update core.point_quarantine set
    received_at = now() - interval '2 hours', recorded_at = now() - interval '1 hour',
    point = pg_temp.point('1 hour')::json
where reason = 'time';
select is(core.replay_points('time'), 0::bigint, 'a point that was dated in the future when it arrived stays in the quarantine after that time has passed');
