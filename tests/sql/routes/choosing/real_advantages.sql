-- A longer walk is offered only if it has a real advantage over the one before.
select plan(16);

-- The three ways are 600, 632 and 750 m long.
select tests.add_town();
select tests.add_street(1, 'Short', 0, 0, 600, 0, 0.9);
select tests.add_street(2, 'Middle', 0, 0, 300, 100, 0.5);
select tests.add_street(3, 'Middle', 300, 100, 600, 0, 0.5);
select tests.add_street(4, 'Long', 0, 0, 300, -225, 0.403);
select tests.add_street(5, 'Long', 300, -225, 600, 0, 0.403);

create function pg_temp.make(p_street text, p_risk float8, p_park_share float8 default 0) returns void language sql as $$
update core.road_edges set isolation = p_park_share, isolation_reason = case when p_park_share > 0 then 'park' end
where name = p_street;
update core.road_links as l set all_density = p_risk, night_penalty = core.night_penalty(e), quiet_penalty = 0
from core.road_edges as e
where e.edge_id = l.edge_id and e.name = p_street;
$$;
create function pg_temp.offer(p_aversions float8[] default null, p_max_detour float8 default null, p_step_free boolean default false)
returns text language sql as $$
select string_agg(concat_ws(' ', w ->> 'label', w #>> '{steps,0,street}', w ->> 'advantages_over_previous'), '; ')
from tests.town_point(0, 0) as p, tests.town_point(600, 0) as q,
    jsonb_path_query(api.safe_routes(
        st_x(p), st_y(p), st_x(q), st_y(q), '2030-01-04 23:00Z', p_aversions, p_max_detour, step_free => p_step_free
    )::jsonb, '$.features[*].properties') as w
$$;

select is(
    pg_temp.offer(), 'shortest Short []; balanced, safest Middle ["less_crime"]',
    'a walk that saves 4 % of exposure leaves its label to the one before'
);
select is(pg_temp.offer(null, 2), pg_temp.offer(), 'a wider limit does not bring it back');
select is(
    pg_temp.offer('{0,3,12}', 0.5), 'shortest Short []; balanced Middle ["less_crime"]; safest Long []',
    'a caller who names the aversions gets a walk for each'
);
select
    is(
        api.safest_departure(st_x(p), st_y(p), st_x(q), st_y(q), '2030-01-04 23:00Z', 1)::jsonb #> '{departures,0,length_m}',
        api.safe_routes(st_x(p), st_y(p), st_x(q), st_y(q), '2030-01-04 23:00Z')::jsonb #> '{features,-1,properties,length_m}',
        'departures are compared by the walk that is offered'
    )
from tests.town_point(0, 0) as p, tests.town_point(600, 0) as q;
select
    is(
        api.safe_routes(
            st_x(p), st_y(p), st_x(q), st_y(q), '2030-01-04 23:00Z', guidance => '{"profile": "safest", "alternatives": false}'
        ) #>> '{features,0,properties,steps,0,street}',
        'Middle', 'the profile "safest" gets that walk too'
    )
from tests.town_point(0, 0) as p, tests.town_point(600, 0) as q;

select pg_temp.make('Long', 0.39);
select is(
    pg_temp.offer(), 'shortest Short []; balanced Middle ["less_crime"]; safest Long ["slightly_less_crime"]',
    'a walk that saves 7 % is offered, and says so'
);

select pg_temp.make('Long', 0.42);
select pg_temp.make('Middle', 0.5, 0.04);
select alike(pg_temp.offer('{0,3,12}'), '%safest Long []', 'the search goes round 25 m of park');
select alike(pg_temp.offer(), '%balanced, safest Middle %', 'but that is too little for another walk');
select pg_temp.make('Long', 0.44);
select pg_temp.make('Middle', 0.5, 0.05);
select alike(pg_temp.offer(), '%; safest Long ["less_isolation"]', '32 m are enough');

select pg_temp.make('Long', 0.9);
select pg_temp.make('Middle', 0.5);
select pg_temp.make('Short', 0.55);
select alike(pg_temp.offer('{0,3,12}'), 'shortest Short []; %safest Middle []', 'the search finds a nearly equal walk');
select is(pg_temp.offer(), 'shortest, balanced, safest Short []', 'the two count as one, which has all labels');

update core.road_edges set is_step_free_known = name <> 'Short';
select alike(
    pg_temp.offer(p_step_free => true), 'shortest Short []; %safest Middle ["more_step_free"]',
    'a way that is known to be fit is an advantage for a step-free walk'
);

select pg_temp.make(s, null) from unnest('{Short,Middle,Long}'::text[]) as s;
update core.road_links set quiet_penalty = 0.01
where edge_id % 10 = 1;
select is(pg_temp.offer(), 'shortest, cautious Short []', 'without crime data, a mere preference is no advantage');
update core.road_links set quiet_penalty = 0.05
where edge_id % 10 = 1;
select is(pg_temp.offer(), 'shortest Short []; cautious Middle ["more_company"]', 'but a long path behind buildings is avoided');

-- This way is 649 m long, and so 17 m longer than the middle one.
select tests.add_street(6, 'Twin', 0, 0, 300, -124);
select tests.add_street(7, 'Twin', 300, -124, 600, 0);
select pg_temp.make(s, 0.9) from unnest('{Short,Long}'::text[]) as s;
select pg_temp.make('Middle', 0.1);
select pg_temp.make('Twin', 0.091);
select alike(pg_temp.offer('{0,3,12}'), '%; balanced Middle %; safest Twin ["slightly_less_crime"]', 'the search finds both');
select is(pg_temp.offer(), 'shortest Short []; balanced, safest Twin ["less_crime"]', 'the better twin stands for both');

select * from finish();
