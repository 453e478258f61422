-- The safest walk has more exposure than the shortest only for a reason that it names.
select plan(18);

select tests.add_town();
select tests.add_street(1, 'Short Cut', 0, 0, 600, 0, 0.1);
select tests.add_street(2, 'Long Road', 0, 0, 300, 100, 0.3);
select tests.add_street(3, 'Long Road', 300, 100, 600, 0, 0.3);

create function pg_temp.make(p_street text, p_risk float8, p_park_share float8) returns void language sql as $$
update core.road_edges set isolation = p_park_share, isolation_reason = case when p_park_share > 0 then 'park' end
where name = p_street;
update core.road_links as l set all_density = p_risk, night_penalty = core.night_penalty(e), quiet_penalty = 0
from core.road_edges as e
where e.edge_id = l.edge_id and e.name = p_street;
$$;
create function pg_temp.safest(p_field text, p_aversions float8[] default null) returns text language sql as $$
select tests.routes(0, 0, 600, 0, p_aversions) #> '{features,-1,properties}' ->> p_field
$$;

select pg_temp.make('Short Cut', 0.1, 1);
select alike(
    pg_temp.safest('warning'),
    '% safest walk passes 216 \% more reported crime than the shortest in order to avoid 600 m of isolated ways.',
    'the warning names both sides of a trade'
);
select is(pg_temp.safest('cautions') || pg_temp.safest('advantages'), '["more_crime"]["less_isolation"]', 'apps get both');

select pg_temp.make('Short Cut', 0.3, 0);
update core.road_links set quiet_penalty = 0.055
where edge_id % 10 = 1;
select is(pg_temp.safest('label'), 'shortest, balanced, safest', 'a mere preference does not justify more exposure');
select is(
    pg_temp.safest('warning', '{0,12}'), 'The safest walk passes more reported crime than the shortest.',
    'a caller who names the aversions gets the cheapest walk, with a warning'
);

select pg_temp.make('Short Cut', 0.35, 0);
select is(pg_temp.safest('advantages'), '["slightly_less_crime"]', 'a gain of 10 % is too small for a percentage');

select pg_temp.make('Short Cut', 0.9, 0);
insert into core.risk_tests (city_id, verdict) select
    city_id,
    'chance'
from core.cities;
select is(
    pg_temp.safest('label') || pg_temp.safest('advantages') || pg_temp.safest('cautions'),
    'shortest, balanced, cautious[]["unreliable"]', 'a map that failed its test justifies no detour'
);
select alike(tests.routes(0, 0, 600, 0) ->> 'notice', '%no better than chance%', 'the answer says why');
select alike(core.risk_at(tests.town_point(0, 0), now()) ->> 'notice', '%than chance%', 'so does the risk of a place');
select alike(api.reachable_safely(st_x(p), st_y(p)) ->> 'notice', '%than chance%', 'so does the reachable area')
from tests.town_point(0, 0) as p;
select is(api.safest_departure(st_x(p), st_y(p), st_x(q), st_y(q)) ->> 'best', null, 'nobody is advised to wait')
from tests.town_point(0, 0) as p, tests.town_point(600, 0) as q;

update core.risk_tests set verdict = 'too few crimes';
select is(pg_temp.safest('cautions'), '["untested"]', 'a map of few crimes comes with a caution');
select is(pg_temp.safest('advantages'), '["slightly_less_crime"]', 'such a map claims no percentage');
select alike(tests.routes(0, 0, 600, 0) ->> 'notice', '%too little data%', 'apps that know no cautions get a notice');
select alike(core.risk_at(tests.town_point(0, 0), now()) ->> 'notice', '%too little data%', 'so does a place');

update core.risk_tests set verdict = 'predicts', kernel_m = 90;
select pg_temp.make('Short Cut', 3, 0);
select pg_temp.make('Long Road', 0.93, 0);
select is(pg_temp.safest('label', '{0,3,12}'), 'balanced, safest', 'a proven map tells the worst street from a bad one');

select pg_temp.make('Long Road', 0, 1);
select is(pg_temp.safest('label'), 'shortest, balanced, safest', 'the worst street sends nobody into a park at night');

select pg_temp.make('Short Cut', 0.6, 1);
select pg_temp.make('Long Road', 3, 0);
select is(pg_temp.safest('isolated_m')::float8, 0::float8, 'the safest walk goes round the park of a risky district');

select pg_temp.make('Short Cut', 0.15, 0);
select pg_temp.make('Long Road', 0.05, 0);
select is(pg_temp.safest('label'), 'shortest, balanced, safest', 'a proven map makes no detour between quiet streets');

select * from finish();
