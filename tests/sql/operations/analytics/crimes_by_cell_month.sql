-- What an analyst can and cannot see.
select plan(24);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values
('Belfast', 'Europe/London', 32630, st_makeenvelope(-5.98, 54.57, -5.88, 54.62, 4326)),
('Washington', 'America/New_York', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
insert into core.crime_categories values ('test', 3, 'property', false), ('other test', 3, 'property', false);
select tests.add_coverage(name, lower(name), '{[2015-01-01 00:00+00, 2017-01-01 00:00+00)}') from core.cities;
-- May 2016 needs a partition only because the first midnight of June in Belfast is still 31 May in UTC.
select core.make_period('core.crime_data', m, '{dqcj,gcey}')
from unnest('{2016-01-01 00:00+00,2016-02-01 00:00+00,2016-05-01 00:00+00}'::timestamptz[]) as m;

create function pg_temp.add_crimes(
    p_count integer, p_source text, p_at timestamptz, p_lon float8, p_lat float8, p_category text default 'test'
) returns void
language sql as $$
insert into core.crime_data (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select
    p_source, gen_random_uuid(), p_at, st_geohash(st_point(p_lon, p_lat), 5), 'exact', p_category, 'x',
    st_point(p_lon, p_lat, 4326)
from generate_series(1, p_count)
$$;
update core.analytics_settings set smallest_group = 5;
insert into core.crime_precision values ('washington', '*', 'hidden');
select pg_temp.add_crimes(1, 'belfast', '2016-05-31 23:00+00', -5.93, 54.6, 'homicide');
select pg_temp.add_crimes(5, 'washington', '2016-01-15 12:00+00', -77.01, 38.87);
-- Add 20 reports by users. They must not be shown, because they could all come from one person.
select pg_temp.add_crimes(20, 'people', '2016-01-15 12:00+00', -77.05, 38.91);
select pg_temp.add_crimes(4, 'washington', '2016-01-15 12:00+00', -77.05, 38.91);
select pg_temp.add_crimes(4, 'washington', '2016-01-15 12:00+00', -77.01, 38.87, 'other test');
-- The first two crimes are on 31 January in Washington, but on 1 February in UTC.
select pg_temp.add_crimes(2, 'washington', '2016-02-01 04:59+00', -77.01, 38.87);
select pg_temp.add_crimes(6, 'washington', '2016-02-01 05:00+00', -77.01, 38.87);
-- data.police.uk gives only the month, so June 2016 is stored as its first midnight in Belfast.
select pg_temp.add_crimes(7, 'belfast', '2016-05-31 23:00+00', -5.93, 54.6);
select pg_temp.add_crimes(8, 'of no city', '2016-05-31 23:00+00', 20.5, 44.8);

create function pg_temp.explained() returns setof text
language plpgsql as $$
begin
    return query execute
        $q$explain (analyze, verbose, timing off)
           select crimes from analytics.crimes_by_cell_month where month = '2016-01-01' and cell = 'dqcjq'$q$;
end
$$;

set local role analyst;
-- Set the search path by hand, because the role's own setting applies only at login, not on SET ROLE.
set local search_path = analytics, public;
select results_eq(
    $$select month, city, cell, category, crimes from crimes_by_cell_month order by month, cell, category$$,
    $$values ('2016-01-01'::date, 'Washington', 'dqcjp', 'test', 7::bigint),
             ('2016-02-01', 'Washington', 'dqcjp', 'test', 6),
             ('2016-05-01', null, 'srywf', 'test', 8),
             ('2016-06-01', 'Belfast', 'gcey9', 'homicide', 1),
             ('2016-06-01', 'Belfast', 'gcey9', 'test', 7)$$,
    'the view counts all public crimes by local month, and hidden crimes only in groups of at least five'
);
select results_eq(
    $$select year, city, length(cell), category, crimes from crimes_by_cell_year order by city, category$$,
    $$values (2016, 'Belfast', 6, 'homicide', 1::bigint), (2016, 'Belfast', 6, 'test', 7), (2016, null, 6, 'test', 8)$$,
    'the yearly view has smaller cells, and no hidden crimes'
);
select is_empty($$select * from crimes_by_cell_year where year = 2015$$, 'the yearly view has no rows for a year without crimes');
select results_eq(
    $$select distinct month from crimes_by_cell_month where month between '2016-01-01' and '2016-02-28' order by 1$$,
    $$values ('2016-01-01'::date), ('2016-02-01')$$,
    'a month is found by its first day'
);
select is(
    (
        select st_astext(geom, 4) from crimes_by_cell_month
        where cell = 'dqcjp' and month = '2016-01-01'
    ),
    (select st_astext(st_setsrid(st_geomfromgeohash('dqcjp'), 4326), 4)),
    'geom is the rectangle of the cell'
);
select is(
    (
        select format('%s %s', type, srid) from geometry_columns
        where f_table_name = 'crimes_by_cell_month'
    ),
    'POLYGON 4326', 'geometry_columns lists the view, so that GIS programs find it'
);

-- If the view read the table directly, EXPLAIN ANALYZE would show the row count of each plan step, and so reveal the
-- size of suppressed groups.
select is_empty(
    $$select line from pg_temp.explained() as line where line ~ 'crime_data|rows=4 loops'$$,
    'EXPLAIN ANALYZE does not reveal the size of a suppressed group'
);

-- Everything else is denied to analysts.
select throws_ok($$select 1 from core.crime_data$$, '42501', null, 'analysts cannot read crimes');
select throws_ok($$select 1 from core.journeys$$, '42501', null, 'analysts cannot read journeys');
select throws_ok($$select 1 from core.journey_points$$, '42501', null, 'analysts cannot read positions');
select throws_ok($$select 1 from core.point_quarantine$$, '42501', null, 'analysts cannot read quarantined positions');
select throws_ok($$select 1 from core.cities$$, '42501', null, 'analysts cannot read cities');
select throws_ok($$select core.geohash_box('dqcjr')$$, '42501', null, 'analysts cannot call core functions');
select throws_ok($$select api.crimes_near(-77.01, 38.87)$$, '42501', null, 'analysts cannot call API functions');
select throws_ok($$select 1 from ops.partition_periods$$, '42501', null, 'analysts cannot read ops views');
select throws_ok($$select 1 from partman.part_config$$, '42501', null, 'analysts cannot read pg_partman''s tables');
select throws_ok($$insert into crimes_by_cell_month (month) values (now())$$, null, null, 'analysts cannot insert into the view');
select throws_ok($$delete from core.crime_data$$, '42501', null, 'analysts cannot delete crimes');
select throws_ok($$create table analytics.mine (n integer)$$, '42501', null, 'analysts cannot create a table in analytics');
select throws_ok($$create table public.mine (n integer)$$, '42501', null, 'analysts cannot create a table in public');
select throws_ok($$create function analytics.mine() returns integer language sql as 'select 1'$$, '42501', null, 'analysts cannot create a function');
select throws_ok($$copy (select 1) to program 'cat'$$, '42501', null, 'analysts cannot run a program');
reset role;

select set_eq(
    $$select n.nspname || '.' || c.relname
      from pg_class as c inner join pg_namespace as n on n.oid = c.relnamespace
      where n.nspname in ('api', 'auth', 'core', 'ops', 'analytics', 'partman') and c.relkind in ('r', 'p', 'v', 'm', 'S')
      and has_table_privilege('analyst', c.oid, 'select, insert, update, delete, truncate, references, trigger')$$,
    $$select 'analytics.' || c.relname from pg_class as c where c.relnamespace = 'analytics'::regnamespace and c.relkind = 'v'$$,
    'analysts have privileges on the analytics views only'
);
select is_empty(
    $$select a.attrelid::regclass, a.attname from pg_attribute as a
      inner join pg_class as c on c.oid = a.attrelid and c.relnamespace = 'analytics'::regnamespace
      where a.attnum > 0 and col_description(a.attrelid, a.attnum) is null$$,
    'every column in analytics has a comment'
);
