-- Tests which walks from an outside routing engine are offered alongside our own, and how they are rated. The walks
-- cross the test town Gridton at 22:30 on Monday, 1 June 2020.
select plan(18);

select tests.add_streets();
select tests.add_street(10, 'Back Lane', 0, -200, 600, -200);
select tests.add_street(11, 'West Steps', 0, 0, 0, -200);
select tests.add_street(12, 'East Steps', 600, -200, 600, 0);

-- Returns a walk through these corners, in the format that the engine sends.
create function pg_temp.walk(p_corners integer[], p_seconds integer default null) returns json
language sql stable
as $$
select json_build_object(
    'polyline', st_asencodedpolyline(l.line, 6), 'duration_s', coalesce(p_seconds, st_length(l.line::geography) / 1.4))
from (
    select st_makeline(tests.town_point(p_corners[n], p_corners[n + 1]) order by n) as line
    from generate_series(1, cardinality(p_corners), 2) as n
) as l
$$;
create function pg_temp.offer(variadic p_walks json[]) returns jsonb
language sql stable
as $$
select tasks.outside_routes(tests.routes(0, 0, 600, 0)::json, array_to_json(p_walks), 'osrm', '© somebody')::jsonb
$$;
-- Returns how many of these walks are offered to the user.
create function pg_temp.count(variadic p_walks json[]) returns integer
language sql stable
as $$
select jsonb_array_length(pg_temp.offer(variadic p_walks) -> 'features')
$$;
create function pg_temp.back_lane() returns json
language sql stable
as $$
select pg_temp.walk('{0,0, 0,-200, 600,-200, 600,0}')
$$;

create temporary table answers as select pg_temp.offer(pg_temp.back_lane()) as answer;
create temporary view walks as select answer -> 'features' -> 0 -> 'properties' as p from answers;

select is((select answer ->> 'notice' from answers), null, 'the response has no notice if an outside walk is usable');
select is(
    (select p - '{length_m,length_diff_m,duration_s,exposure,exposure_diff,risk,covered_share,isolated_m,isolated_stretches}'::text[] from walks),
    '{"label": "alternative 1", "source": "osrm", "attribution": "© somebody",
      "method": "score = 100 * (1 - risk), lowered after dark by the isolated metres; risk of the nearest street every 25 m, weighed by length"}',
    'the walk names its source'
);
select results_eq(
    $$select round((p ->> 'length_m')::numeric), round((p ->> 'length_diff_m')::numeric), (p ->> 'duration_s')::integer from walks$$,
    $$values (1000::numeric, 400::numeric, 752)$$,
    'an outside walk is timed at our walking speed, and its length is compared with that of our shortest walk'
);
select results_eq(
    $$select (p ->> 'exposure')::numeric, round((p ->> 'exposure_diff')::numeric), (p ->> 'covered_share')::numeric from walks$$,
    $$values (0.0, -200::numeric, 1.0)$$,
    'an outside walk''s exposure to risk is compared with that of our shortest walk'
);
select is(
    (select (p ->> 'exposure')::numeric from walks),
    (select (api.route_safety(answer -> 'features' -> 0 ->> 'geometry', '2020-06-01 22:30+01') ->> 'exposure')::numeric from answers),
    'an outside walk has the same exposure as route_safety reports for its line'
);

select is(pg_temp.count(pg_temp.walk('{0,0, 600,0}')), 0, 'an outside walk that is the same as one of ours is not offered');
select is(pg_temp.count(pg_temp.walk('{0,8, 600,8}')), 0, 'an outside walk that follows one of ours on the opposite pavement is not offered');
select is(
    pg_temp.count(pg_temp.back_lane(), pg_temp.walk('{0,0, 0,-190, 600,-190, 600,0}')), 1, 'of two nearly identical outside walks only one is offered'
);
select is(
    (
        select string_agg(f -> 'properties' ->> 'exposure', ', ')
        from jsonb_array_elements(pg_temp.offer(
            pg_temp.walk('{0,0, 200,0, 400,0, 400,100, 600,0}'), pg_temp.back_lane()
        ) -> 'features') as f
    ) like '0.0, %',
    true,
    'the least exposed walk comes first'
);

-- The outside engine returns lines that are not a walk from the requested start to the requested destination.
select is(
    pg_temp.offer(pg_temp.walk('{0,0, 600,0}', 30)) ->> 'notice',
    'Another routing engine was asked too, but gave no walk that can be used.',
    'a route at driving speed is not offered, and the notice says so'
);
select is(pg_temp.count(pg_temp.walk('{400,-200, 600,-200, 600,0}')), 0, 'a walk that begins elsewhere is not offered');
select is(pg_temp.count(pg_temp.walk('{0,0, 0,-200, 200,-200}')), 0, 'a walk that ends elsewhere is not offered');
select is(
    pg_temp.count(json_build_object('polyline', st_asencodedpolyline(st_flipcoordinates(
        st_makeline(tests.town_point(0, 0), tests.town_point(600, 0))
    ), 6), 'duration_s', 500)),
    0, 'a walk with longitude and latitude swapped is not offered'
);
select is(
    pg_temp.count('{"polyline": "<html>", "duration_s": 1}', '{"polyline": "", "duration_s": 1}', '{}', pg_temp.back_lane()),
    1, 'invalid lines do not prevent a valid walk from being offered'
);
select is(
    tasks.outside_routes(tests.routes(100, 0, 100, 0)::json, array_to_json(array[pg_temp.back_lane()]), 'osrm', '')::jsonb,
    '{"features": [], "notice": null}',
    'no outside walk is offered if the start is the destination'
);

-- Back Lane closes from 21:00 to 06:00.
insert into core.road_closures (city_id, edge_id, month, closed)
select
    city_id,
    city_id * 1000000000::bigint + 10,
    6,
    int4multirange(int4range(0, 360), int4range(1260, 1800))
from core.cities;
select is(pg_temp.offer(pg_temp.back_lane()), '{"features": [], "notice": null}', 'a walk along a closed street is not offered');
update core.road_closures set closed = '{[0,360)}';
select is(pg_temp.count(pg_temp.back_lane()), 1, 'the walk is offered while its street is open');
update core.road_closures set closed = '{[0,10080)}', edge_id = null, vertex_id = city_id * 1000000000::bigint + 2000 * 10000 + 1800;
select is(pg_temp.count(pg_temp.back_lane()), 0, 'a walk through a closed gate is not offered');
