begin;
select plan(7);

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

select * from finish();
rollback;
