-- Tests the keywords by which apps describe a walk.
select plan(15);

create function pg_temp.walk(p_changes jsonb) returns core.offered_walk language sql as $$
select jsonb_populate_record(
    null::core.offered_walk,
    '{"length_m": 1000, "known_m": 1000, "begins_known": false, "exposure_m": 100, "isolated_m": 0, "fast_m": 0}'::jsonb
    || p_changes
)
$$;

select is(core.route_cautions(pg_temp.walk(t.walk::jsonb), null, t.risky::json), t.cautions::text[], 'cautions: ' || t.walk)
from (
    values
    ('{"fast_m": 49, "isolated_m": 99, "known_m": 991}', '[{"from_m": 0, "to_m": 9}]', '{}'),
    ('{"fast_m": 50, "isolated_m": 100}', '[{"from_m": 0, "to_m": 10}]', '{fast_road,risky,isolated}'),
    ('{"known_m": 990, "turns": [{"street": "the steps", "privacy": "gate"}]}', '[]', '{steps,private,partly_known}'),
    ('{"known_m": 0, "unmarked_crossings": [{"crossing": "forbidden"}]}', '[]', '{forbidden_crossing,unknown}')
) as t (walk, risky, cautions);

select is(core.route_advantages(pg_temp.walk('{}'), pg_temp.walk(t.other::jsonb)), t.gains::text[], 'over ' || t.other)
from (
    values
    ('{"exposure_m": 200, "known_m": 799, "isolated_m": 29, "fast_m": 29}', '{}'),
    ('{"exposure_m": 200, "isolated_m": 30, "fast_m": 30}', '{less_crime,less_isolation,less_traffic}'),
    ('{"unmarked_crossings": [{"crossing": "unmarked"}]}', '{less_traffic}')
) as t (other, gains);

select is(
    core.route_advantages(pg_temp.walk('{"fast_m": 220}'), pg_temp.walk('{"unmarked_crossings": [{"crossing": "unmarked"}]}')),
    '{}', 'much more fast road is not less traffic'
);

select is(core.earns_label(pg_temp.walk(t.walk::jsonb), pg_temp.walk(t.shortest::jsonb), true), t.is_earned, t.why)
from (
    values
    ('{"exposure_m": 190}', '{"unmarked_crossings": [{"crossing": "unmarked"}]}', true, 'lights are worth a little more exposure'),
    ('{"exposure_m": 500}', '{"unmarked_crossings": [{"crossing": "unmarked"}]}', false, 'one crossing is not worth five times the exposure'),
    ('{"exposure_m": 110, "carriageway_m": 0}', '{"carriageway_m": 500}', true, 'a sidewalk may be a little longer'),
    ('{"exposure_m": 200, "carriageway_m": 0}', '{"carriageway_m": 500}', false, 'but not twice as exposed'),
    ('{"exposure_m": 110}', '{"isolated_m": 60}', true, 'a short underpass is worth avoiding')
) as t (walk, shortest, is_earned, why);

select is(
    core.trade_in_words(pg_temp.walk('{"exposure_m": 102, "carriageway_m": 0}'), pg_temp.walk('{"carriageway_m": 500}')),
    'passes slightly more reported crime than the shortest in order to avoid 500 m on the carriageway',
    'the warning says what a sidewalk avoids'
);

select is(
    array(select core.risk_level(r) from unnest('{null,0,0.2,0.5}'::float8[]) as r), '{unknown,low,some,high}',
    'every risk has a level'
);

select * from finish();
