-- Tests the rule that says when a city's crime data are old, and the operator's concern that follows it.
select plan(10);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Aged', 'UTC', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
create function pg_temp.concern() returns text language sql as $$
select concat_ws(': ', c.state, c.says[1]) from ops.concerns() as c where c.concern = 'crime_data'
$$;
create function pg_temp.age_after(p_age interval) returns text language sql as $$
update core.crime_coverage set covered_period = tstzmultirange(tstzrange(now() - interval '20 years', now() - p_age));
select core.crime_data_age(c.city_id, upper(core.city_data_period(c.city_id))) from core.cities as c where c.name = 'Aged';
$$;

select alike(pg_temp.concern(), 'yellow: Aged has no crime data%', 'a city without crimes is a concern');

insert into core.crime_coverage (source, city_id, area, area_method, covered_period)
select
    'test',
    c.city_id,
    st_multi(c.walkable_bounds),
    'given',
    '{}'
from core.cities as c
where c.name = 'Aged';

select is(pg_temp.age_after('4 months'), 'recent', 'data that the police publish some months late are recent');
select is(pg_temp.concern(), 'green', 'recent data are no concern');
select is(pg_temp.age_after('181 days'), 'old', 'data are old after 180 days');
select alike(pg_temp.concern(), 'yellow: The crime data of Aged end on 2%', 'old data are a concern');
select is(pg_temp.age_after('401 days'), 'old', 'data stay old');
select alike(pg_temp.concern(), 'red: %', 'data that even a yearly source would have renewed are red');
update ops.thresholds set amount = 500
where name = 'crime_data_red_days';
select alike(pg_temp.concern(), 'yellow: %', 'a DBA whose police publish more rarely can allow for that');

update core.crime_coverage set source = 'wexbourne.example/crimes';
select is(pg_temp.age_after('9 years'), 'recent', 'the crimes of the demo city never grow old');
select is(pg_temp.concern(), 'green', 'the demo city is no concern');
