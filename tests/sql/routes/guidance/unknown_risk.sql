-- A step that is mostly without crime data has no risk, instead of the risk of its short known part.
select plan(2);
select tests.add_town();
select tests.add_street(1, 'Border Road', 0, 0, 100, 0);
select tests.add_street(2, 'Border Road', 100, 0, 500, 0, null);
create function pg_temp.risk(p_to_x float8) returns text language sql as $$
select api.safe_routes(st_x(f), st_y(f), st_x(t), st_y(t), '2020-06-01 23:30+01', guidance => 'true')::jsonb
    #>> '{features,0,properties,guidance,legs,0,steps,0,risk}'
from tests.town_point(10, 0) as f, tests.town_point(p_to_x, 0) as t
$$;
select is(pg_temp.risk(490), null, 'a step whose risk is known for a fifth of its length has none');
select is(pg_temp.risk(150)::float8, 0::float8, 'a step that is mostly known has the risk of that part');
