-- The options of a walk: its detour limit, places to pass through, and streets to avoid.
select plan(28);

select tests.add_streets();
select tests.add_coverage('Gridton', 'here', '{[2019-01-01 UTC, 2020-01-01 UTC)}');

-- Requests routes from one end of High Street to the other. The direct route is 580 m long, and a third of it is risky.
-- The route around the risky part is 780 m long.
create function pg_temp.ask(
    p_max_detour float8 default null, p_aversions float8[] default null, p_via json default null, p_avoid text[] default null
) returns jsonb
language sql stable
as $$
select api.safe_routes(
    st_x(f), st_y(f), st_x(t), st_y(t), '2020-06-01 22:30+01', p_aversions, p_max_detour, p_via, p_avoid)::jsonb
from tests.town_point(10, 0) as f, tests.town_point(590, 0) as t
$$;
create function pg_temp.told(p_answer jsonb) returns text
language sql immutable
as $$
select string_agg(format('%s %s m', p ->> 'label', round((p ->> 'length_m')::numeric)), ', ')
from jsonb_path_query(p_answer, '$.features[*].properties') as p
$$;
create function pg_temp.streets(p_answer jsonb) returns text
language sql immutable
as $$
select string_agg(format('%s %s', s ->> 'street', round((s ->> 'metres')::numeric)), ', ')
from jsonb_path_query(p_answer, '$.features[0].properties.steps[*]') as s
$$;
create function pg_temp.place(p_x float8, p_y float8) returns json
language sql stable
as $$
select json_build_array(st_x(p), st_y(p)) from tests.town_point(p_x, p_y) as p
$$;

-- The detour limit.
select is(pg_temp.told(pg_temp.ask()), 'shortest 580 m, balanced, safest 780 m', 'the default detour limit allows a walk that is a third longer');
select is(pg_temp.ask() -> 'max_detour', '0.5'::jsonb, 'the response states the detour limit');
select is(pg_temp.ask() -> 'much_safer_walk', 'null'::jsonb, 'much_safer_walk is null if the safest walk is within the limit');
select is(pg_temp.told(pg_temp.ask(0.2)), 'shortest, balanced, safest 580 m', 'a detour limit of 0.2 leaves only the shortest walk');
select is(
    (pg_temp.ask(0.2) -> 'much_safer_walk') - '{duration_s,length_m}'::text[], '{"aversion": 12, "exposure": 0.0, "isolated_m": 0.0}'::jsonb,
    'the response mentions a much safer walk beyond the limit'
);
select is((pg_temp.ask(0.2) #>> '{features,0,properties,best_for}')::numeric <= 1, true, 'if the detour limit forces a lower aversion than requested, best_for reports that lower aversion');
select is(
    pg_temp.told(pg_temp.ask(null, '{12}')), 'safest 780 m', 'the default detour limit does not apply if the caller specifies an aversion'
);
select is(pg_temp.told(pg_temp.ask(0.2, '{12}')), 'safest 580 m', 'a detour limit that the caller specifies applies even if the caller also specifies an aversion');
select is(pg_temp.ask(null, '{12}') -> 'max_detour', 'null'::jsonb, 'max_detour is null if there is no limit');
select throws_ok('select pg_temp.ask(-0.1)', 'SR018', null, 'a negative detour limit is rejected');
select throws_ok($$select pg_temp.ask('NaN')$$, 'SR018', null, 'a detour limit of NaN is rejected');

-- Places to pass through.
select is(
    pg_temp.streets(pg_temp.ask(null, '{0}', json_build_array(pg_temp.place(300, 100)))),
    'High Street 190, Hill Lane 100, Park Road 200, Mill Lane 100, High Street 190', 'the walk passes through a via point in another street'
);
select is(
    pg_temp.streets(pg_temp.ask(null, '{0}', json_build_array(pg_temp.place(200, 50), pg_temp.place(100, 0)))),
    'High Street 190, Hill Lane 50, Hill Lane 50, High Street 100, High Street 490', 'via points are visited in order, even if the walk must turn back'
);
select is(pg_temp.told(pg_temp.ask(null, '{0}', '[]')), 'shortest 580 m', 'an empty list of via points changes nothing');
select throws_ok(format('select pg_temp.ask(null, null, %L)', v), 'SR171', null, v || ' is no list of places')
from unnest('{"{}","[1, 2]","[[1]]"}'::text[]) as v;
select throws_ok($$select pg_temp.ask(null, null, '[[-8.6, 91]]')$$, 'SR010', null, 'a place with invalid coordinates is rejected');
select throws_ok(
    $$select pg_temp.ask(null, null, json_build_array(pg_temp.place(600, 900)))$$, 'SR011', null, 'a via point far from every street is rejected'
);

-- Streets to avoid.
select is(
    pg_temp.streets(pg_temp.ask(null, '{12}', null, '{park road}')), 'High Street 580', 'a street is avoided whatever the case of its name'
);
select is(
    pg_temp.streets(pg_temp.ask(null, '{12}', null, '{" Park Road "}')), 'High Street 580', 'spaces around the name of an avoided street are ignored'
);
select is(
    pg_temp.streets(pg_temp.ask(null, '{0}', null, '{High Street}')),
    'High Street 190, Hill Lane 100, Park Road 200, Mill Lane 100, High Street 190', 'a street to avoid is still used where the walk starts or ends on it'
);
select throws_ok($$select pg_temp.ask(null, null, null, '{Broadway}')$$, 'SR170', null, 'an unknown street to avoid is rejected');
select is(
    tests.error_detail($$select pg_temp.ask(null, null, null, '{High Street,Park Road}')$$, 'SR012'),
    'The only way there is along a street to avoid.', 'the error says that only an avoided street leads there'
);
update core.road_edges set highway = 'steps'
where name = 'Park Road';
select is(pg_temp.streets(pg_temp.ask(null, '{12}', null, '{the steps}')), 'High Street 580', 'steps are avoided even if they have a name');
update core.road_edges set highway = 'residential'
where name = 'Park Road';

-- Avoiding unlit streets.
select is(
    pg_temp.streets(pg_temp.ask(null, '{0}', null, '{unlit streets}')), 'High Street 580', 'a street with unknown lighting is not avoided as unlit'
);
update core.road_edges set is_lit = name = 'Park Road'
where name = 'Park Road' or edge_id % 1000 = 2;
select is(
    pg_temp.streets(pg_temp.ask(null, '{0}', null, '{Unlit streets}')),
    'High Street 190, Hill Lane 100, Park Road 200, Mill Lane 100, High Street 190', 'the walk goes around an unlit stretch'
);
select results_eq(
    $$
    select round((p ->> 'lit_m')::numeric), round((p ->> 'unlit_m')::numeric), round((p ->> 'light_unknown_m')::numeric)
    from jsonb_path_query(pg_temp.ask(null, '{0,12}'), '$.features[*].properties') as p
    $$,
    'values (0::numeric, 200::numeric, 380::numeric), (200, 0, 580)',
    'each walk reports how many metres are lit, unlit and of unknown lighting'
);
