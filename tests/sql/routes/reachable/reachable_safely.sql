-- The area that can be reached on foot without passing a risky street.
select plan(14);

select tests.add_streets();
update core.road_edges set is_lit = true
where name = 'Park Road';
create function pg_temp.reach(p_minutes float8, p_x float8 default 0, p_at text default '12:00') returns table (
    street text, metres numeric, risk numeric, lit_m numeric
)
language sql stable
as $$
select f #>> '{properties,street}', round((f #>> '{properties,metres}')::numeric), (f #>> '{properties,risk}')::numeric,
    round((f #>> '{properties,lit_m}')::numeric)
from tests.town_point(p_x, 0) as p
cross join lateral jsonb_array_elements(
    api.reachable_safely(st_x(p), st_y(p), p_minutes, ('2020-06-01 ' || p_at || '+01')::timestamptz)::jsonb -> 'features') as f
where f #>> '{properties,kind}' = 'street'
$$;

select results_eq(
    'select street, metres, risk from pg_temp.reach(2)',
    $$values ('High Street', 160::numeric, 0.0), ('West Road', 160, null)$$,
    'a two-minute walk reaches 160 m along High Street and West Road, but cannot enter the one-way Exit Lane'
);
select results_eq(
    $$select street, metres, lit_m from pg_temp.reach(5) where street <> 'West Road'$$,
    $$values ('High Street', 200::numeric, 0::numeric), ('Hill Lane', 100, 0), ('Park Road', 99, 99)$$,
    'a five-minute walk bypasses the risky part of High Street, and the lit metres of each street are reported'
);
select results_eq(
    $$select street, metres from pg_temp.reach(1, 300)$$, $$values ('High Street', 160::numeric)$$,
    'a walker on a risky street can leave it'
);
create temporary table areas as
select
    n,
    f -> 'properties' as told,
    st_geomfromgeojson(f -> 'geometry') as geom,
    st_area(st_geomfromgeojson(f -> 'geometry')::geography) as m2
from generate_series(2, 10, 4) as n, tests.town_point(0, 0) as p
cross join lateral (
    select api.reachable_safely(st_x(p), st_y(p), n, '2020-06-01 12:00+01')::jsonb #> '{features,0}'
) as a (f);
select ok(m2 between 320 * 40 and 320 * 70, 'the area is a band of 40 to 70 m along the reachable streets') from areas
where n = 2;
select is((select array_agg(n order by m2) from areas), '{2,6,10}', 'the reachable area grows with the walking time');
select is((told ->> 'covered_share')::numeric, 0.5, 'covered_share is the share of the area''s streets with crime data') from areas
where n = 2;
select ok(st_covers(a.geom, e.geom), 'the area covers a reachable street') from areas as a, core.road_edges as e
where a.n = 10 and e.name = 'Park Road';
select ok(not st_intersects(geom, tests.town_point(300, 0)), 'the area leaves out a risky street') from areas
where n = 10;
create temporary table capped as
select core.reachable_safely(tests.town_point(0, 0), 10, '2020-06-01 12:00+01', p_most_pieces => 2)::jsonb as answer;
select is(
    jsonb_path_query_array(answer, '$.features[*].properties.street'), '["High Street", "West Road"]', 'of too many streets, the nearest are listed'
) from capped;
select ok((answer ->> 'listed_minutes')::float8 between 1 and 5, 'the answer says how far the list reaches') from capped;
select ok(
    c.answer #> '{features,0,properties}' = a.told
    and st_area(st_symdifference(st_geomfromgeojson(c.answer #> '{features,0,geometry}'), a.geom)) < 0.01 * st_area(a.geom),
    'the area stays complete'
) from capped as c, areas as a
where a.n = 10;
select throws_ok('select pg_temp.reach(0)', 'SR018', null, 'zero minutes are rejected');
select throws_ok('select pg_temp.reach(61)', 'SR018', null, 'more than 60 minutes are rejected');
select throws_ok('select api.reachable_safely(0, 0)', 'SR014', null, 'a position outside every city is rejected');
