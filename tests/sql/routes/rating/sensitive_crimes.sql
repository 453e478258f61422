-- Routes and analyses reveal no more about a crime than core.crime_precision allows.
select plan(10);

select tests.add_streets();
select core.make_period('core.crime_data', '2019-11-01 UTC');
select tests.add_coverage('Gridton', 'police/north', '{[2019-01-01 UTC, 2020-01-01 UTC)}');
select core.refresh_risk();

-- The crime's position is shown coarsened. Pick a real position that is over 40 m from the shown one and in a different
-- geohash cell, so that the tests can detect a leak of the real position.
create temporary table place as
select
    p.stored,
    core.coarse_position(p.stored, 'street') as shown
from generate_series(0, 600, 10) as x
cross join generate_series(0, 100, 10) as y
cross join tests.town_point(x, y) as p (stored)
where
    st_distance(p.stored::geography, core.coarse_position(p.stored, 'street')::geography) > 40
    and st_geohash(p.stored, 7) <> st_geohash(core.coarse_position(p.stored, 'street'), 7)
order by x, y
limit 1;
insert into core.crime_data (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select
    'police/north',
    '1',
    '2019-11-05 19:12 UTC',
    st_geohash(stored, 5),
    'exact',
    'sexual offence',
    'as published',
    stored
from place;
select core.refresh_risk();

-- Returns true if, in each of 36 directions from p_centre, the crime is counted at 70 m but not at 80 m. Routes count
-- the crimes within 75 m, so a caller could locate a crime by requesting many short walks in this way.
create function pg_temp.is_counted_around(p_centre geometry) returns boolean
language sql stable
as $$
select bool_and((core.incidents_along(c.city_id, st_project(p_centre::geography, m, radians(a))::geometry)::text <> '{}') = (m = 70))
from core.cities as c, generate_series(0, 350, 10) as a, unnest('{70,80}'::float8[]) as m
$$;
create function pg_temp.figures(p_position geometry) returns jsonb
language sql stable
as $$
select f.figures -> 'violence'
from core.cell_figures(array[st_geohash(p_position, 7)], 2, 'Europe/Lisbon', '[2019-01-01 UTC, 2020-01-01 UTC)') as f
$$;

select ok(pg_temp.is_counted_around(shown), 'probing with short walks finds only the shown position') from place;
select is(pg_temp.figures(stored), null, 'analyses do not count the crime in its real cell') from place;
select is(pg_temp.figures(shown), '{"crimes": 1, "timed": 0, "then": 0}', 'analyses count the crime in the cell of its shown position, without its hour')
from place;

create temporary table refreshed as select refreshed_at from core.city_risk;
insert into core.crime_precision values ('police', 'sexual offence', 'exact');
select ok(pg_temp.is_counted_around(stored), 'a rule for the publisher takes effect at once') from place;
select is(pg_temp.figures(stored), '{"crimes": 1, "timed": 1, "then": 1}', 'an exact crime has its cell and hour in analyses') from place;
select isnt(r.refreshed_at, o.refreshed_at, 'a new rule invalidates the cached figures') from core.city_risk as r, refreshed as o;

insert into core.crime_data (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select
    source,
    '2',
    occurred_at,
    cell,
    time_precision,
    category,
    published_category,
    geom
from core.crime_data;
select core.refresh_risk();
select results_eq('select crimes from core.recent_crimes', 'values (2)', 'a crime that is added later is shown with the precision set for its source');

update core.crime_precision set level = 'hidden'
where source = 'police';
select is_empty('table core.recent_crimes', 'routes do not count a hidden crime');
select is(pg_temp.figures(stored), null, 'analyses do not count a hidden crime') from place;

set local role saferoute_tasks;
select lives_ok(
    $$select core.cell_figures('{ez3f5bm}', 2, 'Europe/Lisbon', '[2019-01-01 UTC, 2020-01-01 UTC)')$$, 'the role that runs workers'' tasks can call cell_figures'
);
reset role;
