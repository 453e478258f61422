-- GPS receivers sometimes report impossible positions. core.likely_points detects them, and they are left out of the
-- walk's track.
select plan(21);

-- Each position is '<seconds> <metres east>'. Returns t for each plausible position and f for each implausible one.
create function pg_temp.judge(variadic p_points text[]) returns text language sql as $$
select array_to_string(core.likely_points(
    array(select tests.town_point(split_part(p, ' ', 2)::float8, 0) from unnest(p_points) as p),
    array(select now() + split_part(p, ' ', 1)::float8 * interval '1 second' from unnest(p_points) as p)
), ' ')
$$;

select is(pg_temp.judge('0 0', '10 10', '20 20'), 't t t', 'all positions of an ordinary walk are plausible');
select is(pg_temp.judge('0 0', '10 10', '20 46000', '30 20'), 't t f t', 'a jump of 46 km is left out');
select is(pg_temp.judge('0 0', '10 10', '20 500', '30 20'), 't t f t', 'a jump of 500 m is left out if the next position is back on the track');
select is(pg_temp.judge('0 5000', '10 10', '20 20', '30 30'), 'f t t t', 'a stale first position 5 km away is left out');
select is(pg_temp.judge('0 0', '10 10', '20 20', '30 9000'), 't t t f', 'a last position 9 km away is left out');
select is(pg_temp.judge('0 0', '10 10', '20 9000', '30 -7000', '40 30'), 't t f f t', 'two distant positions in a row are left out');
select is(
    pg_temp.judge('0 0', '5 5', '10 9000', '20 20', '30 9000', '40 40'), 't t f t f t', 'a wrong position that keeps recurring is left out each time'
);
select is(pg_temp.judge('0 0', '10 300', '20 700', '30 1100', '40 1500'), 't t t t t', 'a train ride is plausible');
select is(pg_temp.judge('0 0', '10 10', '3600 90000', '3610 90010'), 't t t t', 'a move of 90 km is plausible after an hour without positions');
select is(pg_temp.judge('0 0', '10 10', '20 20', '30 400', '34 405', '40 40', '50 50'), 't t t f f t t', 'two positions in a row 400 m away are left out');
select is(pg_temp.judge('0 400', '10 10', '20 20', '30 30'), 'f t t t', 'a first position 400 m away is left out');
select is(pg_temp.judge('0 0', '10 10', '20 20', '30 400', '34 405'), 't t t f f', 'the last two positions are left out if they need an impossible acceleration');
select is(
    pg_temp.judge('0 0', '10 10', '20 60', '30 210', '40 450', '50 650', '60 750', '70 760', '80 770'), 't t t t t t t t t',
    'a car that accelerates and brakes is plausible'
);
select is(pg_temp.judge('0 0', '10 10', '310 6000', '320 6010'), 't t t t', 'a move of 6 km after five minutes without positions, as in a tunnel, is plausible');
select is(pg_temp.judge('0 0'), 't', 'a single position is plausible');
select is(core.likely_points('{}', '{}'), '{}', 'an empty array of positions gives an empty result');

-- A walk of 30 m in which one position jumps far away.
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.start_journey('00000000-0000-7000-8000-000000000001', -1.99, 51.213);
select api.record_points('00000000-0000-7000-8000-000000000001', (
    select json_agg(json_build_object('recorded_at', now() - interval '2 minutes' + p.nth * interval '10 seconds', 'lon', p.lon, 'lat', p.lat))
    from (values (1, -1.99, 51.213), (2, -1.9901, 51.2131), (3, -1.4, 51.4), (4, -1.9902, 51.2132)) as p (nth, lon, lat)
));
select ok(
    (api.journey_track('00000000-0000-7000-8000-000000000001') #>> '{properties,length_m}')::numeric between 20 and 40,
    'the track''s length ignores the jump'
);
select is(
    (api.journey_track('00000000-0000-7000-8000-000000000001') #> '{properties,left_out}')::text,
    json_build_array(now() - interval '90 seconds')::text, 'left_out lists the time of the jump'
);


-- Some phones send three positions per second but give their times in whole seconds, so several positions have the same
-- time.
select api.start_journey('00000000-0000-7000-8000-000000000002', -1.99, 51.213);
create function pg_temp.fixes(p_from integer, p_to integer) returns json language sql as $$
select json_agg(json_build_object(
    'recorded_at', date_trunc('second', now()) - interval '2 minutes' + (n / 3) * interval '1 second',
    'lon', -1.99, 'lat', 51.213 + n * 0.5 / 111250
) order by n) from generate_series(p_from, p_to) as n
$$;
select is(
    api.record_points('00000000-0000-7000-8000-000000000002', pg_temp.fixes(0, 59)) ->> 'accepted', '60', 'three positions with the same second are all accepted'
);
select is(
    (
        select sum((api.record_points('00000000-0000-7000-8000-000000000002', pg_temp.fixes(n, n)) ->> 'accepted')::integer)::integer
        from generate_series(60, 89) as n
    ), 30, 'positions with the same second are accepted in separate requests too'
);
select ok(
    (api.journey_track('00000000-0000-7000-8000-000000000002') #>> '{properties,length_m}')::numeric between 44 and 45,
    'positions with the same second keep their order in the track'
);
