select plan(17);

create function pg_temp.place(p_area text, p_east float8, p_north float8) returns void
language sql volatile
as $$
insert into core.crime_candidates (source, action, area, geom) values (
    'test', 'loaded', p_area,
    st_transform(st_setsrid(st_makepoint(322000 + p_east, 4307000 + p_north), 32618), 4326)
)
$$;
create function pg_temp.square_km() returns numeric
language sql stable
as $$
select round((st_area(core.reporting_area('test', 32618)::geography) / 1e6)::numeric, 1)
$$;

-- Add a crime every 200 m in a square with sides of 2 km. With a margin of 50 m on each side, the area that the source
-- reports on is 4.4 square kilometres.
select count(pg_temp.place('west', x * 200, y * 200)) from generate_series(0, 10) as x, generate_series(0, 10) as y;
select is(pg_temp.square_km(), 4.4, 'the reporting area is the hull of the crimes plus a margin');
select count(pg_temp.place('west', 200, 200)) from generate_series(1, 500);
select is(pg_temp.square_km(), 4.4, 'many crimes at one place do not shrink the area');
select pg_temp.place('west', 90000, 50000);
select is(pg_temp.square_km(), 4.4, 'one crime far from all others does not enlarge the area');
select count(pg_temp.place('east', 20000 + x * 200, y * 200)) from generate_series(0, 10) as x, generate_series(0, 10) as y;
select is(pg_temp.square_km(), 8.8, 'crimes in two distant named areas give two hulls, and the land between them is not included');
select pg_temp.place(null, 10000, 0);
select is(pg_temp.square_km(), 8.8, 'a crime without an area name is ignored if other crimes have one');
select count(pg_temp.place('north', x * 200, 2400 + y * 200)) from generate_series(0, 10) as x, generate_series(0, 10) as y;
select is(st_numgeometries(core.reporting_area('test', 32618)), 2, 'a gap of 400 m between neighbouring areas is closed');
select is(
    (select concat_ws(' ', st_srid(a), st_isvalid(a), geometrytype(a)) from core.reporting_area('test', 32618) as a),
    '4326 t MULTIPOLYGON'
);

-- Adds crimes on a grid of 100 m that is 1 km high. Its rows are divided among two census areas if p_district is given.
create function pg_temp.town(p_district text, p_west integer, p_east integer, p_crimes_per_point integer) returns bigint
language sql volatile
as $$
select count(pg_temp.place(p_district || ' 00' || y / 600 || 'A', x, y))
from generate_series(p_west, p_east, 100) as x, generate_series(0, 1000, 100) as y, generate_series(1, p_crimes_per_point)
$$;
create function pg_temp.covered(variadic p_east integer[]) returns boolean[]
language sql stable
as $$
select array_agg(st_covers(st_transform(a, 32618), st_point(322000 + x, 4307500, 32618)))
from core.reporting_area('test', 32618) as a, unnest(p_east) as x
$$;

delete from core.crime_candidates;
select
    pg_temp.town('Westby', 0, 1500, 8),
    pg_temp.town('Eastby', 1600, 2100, 1);
select is(pg_temp.covered(1400, 1700, 2000), '{t,f,f}', 'a few rows in the neighbouring district cover nothing');
select pg_temp.town('Isle', 9000, 9500, 1);
select is(pg_temp.covered(5000, 9200), '{f,t}', 'a quiet district that lies apart is covered');
select count(pg_temp.place('Farby 00' || n || 'A', 20000 + n * 300, 500)) from generate_series(1, 9) as n;
select is(pg_temp.covered(20300, 20450), '{f,f}', 'single rows in a distant district cover nothing');
select pg_temp.town('Eastby', 1600, 2100, 3);
select is(pg_temp.covered(1700, 2000), '{t,t}', 'a neighbouring district with a fifth of the usual crimes is covered');
select pg_temp.town('Westby', -600, -100, 1);
select is(pg_temp.covered(-500), '{t}', 'a quiet part of a covered district is covered');

delete from core.crime_candidates;
select pg_temp.town(null, 0, 1500, 8);
select count(pg_temp.place(null, 2400, y)) from generate_series(0, 1000, 250) as y;
select is(pg_temp.covered(1400, 2000), '{t,f}', 'without area names, a few outlying rows cover nothing');
select pg_temp.town(null, 9000, 9500, 2);
select is(pg_temp.covered(1400, 5000, 9200), '{t,f,t}', 'without area names, two towns are covered, but not the land between them');
delete from core.crime_candidates;
select pg_temp.town(null, 0, 500, 8);
select count(pg_temp.place(null, x, y)) from generate_series(-9000, 9000, 1500) as x, generate_series(-9000, 9000, 900) as y;
select is(pg_temp.covered(5000), '{t}', 'without area names, thinly settled countryside is covered');

delete from core.crime_candidates;
select pg_temp.town(null, 0, 1500, 16);
select count(pg_temp.place(null, x, y)) from generate_series(1800, 4800, 250) as x, generate_series(0, 1000, 200) as y;
select is(pg_temp.covered(1400, 2500, 4000), '{t,f,f}', 'without area names, a thin spread of rows beyond the border covers nothing');
delete from core.crime_candidates;
select pg_temp.town(null, 0, 2900, 1);
select count(pg_temp.place(null, x, x % 1000)) from generate_series(3900, 6000, 350) as x;
select is(pg_temp.covered(2800, 3500, 4600), '{t,f,f}', 'in a small file, single rows beyond the border cover nothing');
