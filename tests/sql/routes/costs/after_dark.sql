-- After dark, routing penalises isolated paths, such as those through woods. Also, a walk must not prefer a street just
-- because it has no crime data.
select plan(31);

-- Sunset in Washington on 25 December is at 16:52, and in Sydney on 21 June at 16:54.
select results_eq(
    $$
    select core.is_dark(st_point(lon, lat), at::timestamptz) from (values
        (-77.04, 38.9, '2026-12-25 16:49-05'), (-77.04, 38.9, '2026-12-25 16:55-05'),
        (151.21, -33.87, '2026-06-21 16:51+10'), (151.21, -33.87, '2026-06-21 16:57+10')
    ) as v (lon, lat, at)
    $$,
    '{f,t,f,t}'::boolean[], 'it is dark from sunset on, in both hemispheres'
);
select ok(not core.is_dark(st_point(18.96, 69.65), '2026-06-21 00:45+02'), 'midnight in a polar summer is not dark');
select ok(core.is_dark(st_point(18.96, 69.65), '2026-12-21 11:45+01'), 'noon in a polar winter is dark');
select ok(core.is_dark(st_point(-77.04, 38.9), '2026-12-25 16:30-05', '40 minutes'), 'a walk that starts before sunset and ends after it counts as dark');
select ok(
    core.is_dark(st_point(25.73, 66.5), '2026-06-04 23:00+03', '5 hours'),
    'a walk through a short night at the polar circle counts as dark, although it ends after sunrise'
);

-- Town Road has some crime. Wood Trail has none and is a little longer.
select tests.add_town();
select tests.add_street(1, 'Town Road', 0, 0, 600, 0, 0.4);
select tests.add_street(2, 'Wood Trail', 0, 0, 300, 100);
select tests.add_street(3, 'Wood Trail', 300, 100, 600, 0);
select tests.add_street(4, 'Quiet Street', 0, 0, -300, 0);
update core.road_edges set isolation = 1, isolation_reason = 'woods'
where name = 'Wood Trail';
update core.road_links as l set night_penalty = core.night_penalty(e) from core.road_edges as e
where e.edge_id = l.edge_id;

create function pg_temp.ask(p_at timestamptz, p_max_detour float8 default null) returns jsonb
language sql stable
as $$
select api.safe_routes(st_x(f), st_y(f), st_x(t), st_y(t), p_at, null, p_max_detour)::jsonb
from tests.town_point(0, 0) as f, tests.town_point(600, 0) as t
$$;
create function pg_temp.safest(p_at timestamptz) returns jsonb
language sql stable
as $$select pg_temp.ask(p_at) #> '{features,-1,properties}'$$;

select is(pg_temp.safest('2020-06-01 13:00+01') #>> '{steps,0,street}', 'Wood Trail', 'by day the safest walk may take the trail');
select is(pg_temp.safest('2020-06-01 23:30+01') #>> '{steps,0,street}', 'Town Road', 'after dark the safest walk stays on the street');
select results_eq(
    $$select (p ->> 'risk')::numeric, (p ->> 'isolated_m')::numeric from pg_temp.safest('2020-06-01 23:30+01') as p$$,
    $$values (0.4, 0.0)$$, 'darkness does not change the reported risk'
);
select results_eq(
    $$
    select round((p ->> 'isolated_m')::numeric), (select round(sum((s ->> 'isolated_m')::numeric)) from jsonb_array_elements(p -> 'steps') as s),
        jsonb_array_length(p -> 'isolated_stretches'), p #>> '{isolated_stretches,0,reason}', (p ->> 'risk')::numeric
    from pg_temp.safest('2020-06-01 13:00+01') as p
    $$,
    $$values (633::numeric, 633::numeric, 1, 'woods', 0::numeric)$$, 'a walk and its steps report how many of their metres are isolated'
);
select is(pg_temp.ask('2020-06-01 13:00+01') -> 'notice', 'null', 'by day an isolated stretch of 630 m gets no warning');

-- The shortest walk takes Long Trail, and the safest goes round it.
select tests.add_street(20, 'Long Trail', -1500, 1500, -300, 1500);
select tests.add_street(21, 'Round Road', -1500, 1500, -1000, 1700);
select tests.add_street(22, 'Round Road', -1000, 1700, -300, 1500);
update core.road_edges set isolation = 1, isolation_reason = 'woods'
where name = 'Long Trail';
update core.road_links set night_penalty = 1
where edge_id % 1000 = 20;
create function pg_temp.round_trail(p_at timestamptz, p_guidance json default null) returns jsonb
language sql stable
as $$
select api.safe_routes(st_x(f), st_y(f), st_x(t), st_y(t), p_at, guidance => p_guidance)::jsonb
from tests.town_point(-1500, 1500) as f, tests.town_point(-300, 1500) as t
$$;
select alike(pg_temp.round_trail('2020-06-01 13:00+01') ->> 'notice', '%is isolated for 1200 m on Long Trail (woods).', 'by day a long stretch is named');
select is(
    jsonb_path_query_array(pg_temp.round_trail('2020-06-01 23:30+01'), '$.features[*].properties.warning'),
    '["The shortest walk is isolated for 1200 m on Long Trail (woods).", null]', 'a warning belongs to its walk'
);
select is(
    pg_temp.round_trail('2020-06-01 23:30+01', '{"profile": "safest", "alternatives": false}') -> 'notice', 'null',
    'the notice does not warn of a walk that is not returned'
);
select is(
    pg_temp.round_trail('2020-06-01 23:30+01', '{"profile": "safest"}') ->> 'notice',
    'The shortest walk is isolated for 1200 m on Long Trail (woods).', 'the notice has the warning of a returned alternative'
);
select is(pg_temp.ask('2020-06-01 23:30+01') -> 'notice', 'null', 'a walk on streets has no notice');
select is(
    pg_temp.ask('2020-06-01 13:00+01', 0) -> 'much_safer_walk', 'null', 'a more isolated walk is not suggested as much_safer_walk'
);

-- The alley has 5 % less crime than the street, and is hardly longer.
select tests.add_street(30, 'Front Street', -1900, 600, -1300, 600, 0.2);
select tests.add_street(31, 'Back Alley', -1900, 600, -1600, 630, 0.19);
select tests.add_street(32, 'Back Alley', -1600, 630, -1300, 600, 0.19);
update core.road_edges set isolation = 1, isolation_reason = 'service road'
where name = 'Back Alley';
update core.road_links as l set base_penalty = core.base_penalty(e) from core.road_edges as e
where e.edge_id = l.edge_id;
select
    is(
        api.safe_routes(st_x(f), st_y(f), st_x(t), st_y(t), '2020-06-01 13:00+01') #>> '{features,-1,properties,steps,0,street}', 'Front Street',
        'by day a little less exposure does not buy a long alley'
    )
from tests.town_point(-1900, 600) as f, tests.town_point(-1300, 600) as t;

-- The straight line from start to destination would take 8 minutes, but the only possible walk takes 53.
select tests.add_street(5, 'Long Street', 0, -1900, 1800, -1900);
select tests.add_street(6, 'Long Street', 1800, -1900, 1800, -1300);
select tests.add_street(7, 'Long Street', 1800, -1300, 0, -1300);
select results_eq(
    $$
    select api.safe_routes(st_x(f), st_y(f), st_x(t), st_y(t), at::timestamptz) ->> 'is_dark'
    from tests.town_point(0, -1900) as f, tests.town_point(0, -1300) as t, unnest(array['2020-06-01 19:50+01', '2020-06-01 20:30+01']) as at
    $$,
    '{false,true}'::text[], 'a walk counts as dark if its real length, unlike the straight line, makes it end after sunset'
);

create function pg_temp.rate(p_at timestamptz, variadic p_corners float8[]) returns jsonb
language sql stable
as $$
select api.route_safety(st_asgeojson(st_makeline(tests.town_point(p_corners[n], p_corners[n + 1]) order by n)), p_at)::jsonb
from generate_series(1, cardinality(p_corners), 2) as n
$$;
select is((pg_temp.rate('2020-06-01 13:00+01', 0, 0, 300, 100, 600, 0) ->> 'score')::integer, 100, 'by day the trail scores well');
select results_eq(
    $$
    select (r ->> 'score')::integer, (r ->> 'risk')::numeric, r ->> 'notice'
    from pg_temp.rate('2020-06-01 23:30+01', 0, 0, 300, 100, 600, 0) as r
    $$,
    $$values (0, 0::numeric, 'This route is isolated for 630 m on Wood Trail (woods).')$$, 'after dark the trail scores 0'
);
select cmp_ok(
    (pg_temp.rate('2020-06-01 23:30+01', -300, 0, 0, 0, 300, 100) ->> 'score')::integer, '<', 50, 'after dark a route that is half in the woods scores below 50'
);
select is((pg_temp.rate('2020-06-01 23:30+01', -300, 0, 0, 0) ->> 'score')::integer, 100, 'after dark a quiet street still scores 100');
select is(
    pg_temp.rate('2020-06-01 23:30+01', -300, 0, -300, 400) #>> '{isolated_stretches,0,reason}', 'away from streets',
    'a route that follows no street or path on the map counts as isolated'
);

create function pg_temp.reached(p_at timestamptz) returns setof text
language sql stable
as $$
select f #>> '{properties,street}'
from tests.town_point(-100, 0) as p, jsonb_array_elements(api.reachable_safely(st_x(p), st_y(p), 10, p_at)::jsonb -> 'features') as f
where f #>> '{properties,kind}' = 'street'
$$;
select set_eq($$select pg_temp.reached('2020-06-01 13:00+01')$$, array['Quiet Street', 'Town Road', 'Wood Trail'], 'by day reachable_safely includes the trail');
select set_eq($$select pg_temp.reached('2020-06-01 23:30+01')$$, array['Quiet Street', 'Town Road'], 'after dark reachable_safely leaves out the trail');

-- Lower the risk from 01:00 to 08:00, and most of all at 04:00, because few crimes are recorded then.
update core.risk_factors set all_factors = array[case week_hour when 5 then 0.1 when 8 then 0.3 else 0.2 end]
where week_hour between 2 and 8;
create function pg_temp.best(p_at timestamptz, p_hours integer) returns text
language sql stable
as $$
select api.safest_departure(st_x(f), st_y(f), st_x(t), st_y(t), p_at, p_hours, 0) #>> '{best,local_time}'
from tests.town_point(0, 0) as f, tests.town_point(600, 0) as t
$$;
select is(pg_temp.best('2020-06-01 23:30+01', 6), '2020-06-01T23:30', 'safest_departure does not advise waiting until 04:00');
select is(pg_temp.best('2020-06-02 02:30+01', 2), '2020-06-02T02:30', 'at night safest_departure advises leaving now');
select is(pg_temp.best('2020-06-01 23:30+01', 8), '2020-06-02T07:00', 'safest_departure may advise waiting until 07:00, the first full hour after the sunrise at 06:04');

-- Border Street has no crime data. It runs beside Risky Street, whose risk is above the city's mean.
select tests.add_street(10, 'Risky Street', 0, 1000, 600, 1000, 0.9);
select tests.add_street(11, 'Border Street', 0, 1000, 300, 1060, null);
select tests.add_street(12, 'Border Street', 300, 1060, 600, 1000, null);
select core.assume_densities(city_id) from core.cities;
select is(
    tests.routes(0, 1000, 600, 1000) #>> '{features,-1,properties,steps,0,street}', 'Risky Street',
    'the safest walk does not switch to a street without data just to avoid recorded crime'
);
select is(
    (select api.risk_at(st_x(p), st_y(p)) ->> 'risk' from tests.town_point(300, 1060) as p), null, 'a street whose crime density is assumed from nearby streets still has its risk reported as unknown'
);
update core.road_links set all_density = 0.1, street_density = 0
where all_density is null;
select core.assume_densities(city_id) from core.cities;
select is_empty('select from core.road_links where assumed_all_density is not null', 'the assumed density is cleared once a street has data');
