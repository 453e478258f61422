select plan(9);

insert into core.crime_categories values ('partition test', 1, 'other', false);
select core.make_period('core.crime_data', month) from (values ('1950-01-01 00:00+00'::timestamptz), ('1950-02-01 00:00+00')) as m (month);
insert into core.crime_data (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
values ('test', '1#1', '1950-01-02 00:00+00', 'dqcjr', 'exact', 'partition test', 'x', 'srid=4326;point(-77.03 38.9)');
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Washington', 'America/New_York', 32618, st_makeenvelope(-77.1065, 38.8802, -76.9743, 38.9759, 4326));

select is(core.add_city_regions(city_id), 1::bigint, 'a city adds a region') from core.cities;
select is(array_agg(prefix), '{d}', 'the region is as large as it can be') from core.regions;
select results_eq(
    $$select lower_bound, prefixes from core.fill_plan() where parent = 'core.crime_data'::regclass$$,
    $$values ('1950-01-01 00:00+00'::timestamptz, '{d}'::text[])$$,
    'fill_plan lists a new leaf partition only for the month that has data in the region'
);
select is_empty(
    $$select l.leaf from core.periods('core.crime_data') as p, core.leaves(p.period) as l where l.lower_cell is not null$$,
    'add_city_regions creates no leaf partition, because doing so in its transaction would block readers'
);
select is(
    core.add_city_regions((
        select city_id from core.cities
        where name = 'Washington'
    )), 0::bigint, 'calling add_city_regions again for the same city adds no regions'
);
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Inside it', 'America/New_York', 32618, st_makeenvelope(-77.05, 38.90, -77.04, 38.91, 4326));
select core.add_city_regions((
    select city_id from core.cities
    where name = 'Inside it'
));
select is_empty(
    $$select a.prefix, b.prefix from core.regions as a, core.regions as b where a.prefix <> b.prefix and starts_with(a.prefix, b.prefix)$$,
    'no region contains another'
);

insert into core.regions (prefix, label) values ('gcpv', 'London'), ('dqcj', 'Washington');
select is(array_agg(prefix order by prefix), '{d,gcpv}', 'a region within another is skipped') from core.regions;
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Bath', 'Europe/London', 32630, st_makeenvelope(-2.38, 51.37, -2.36, 51.38, 4326));
select core.add_city_regions(city_id) from core.cities
where name = 'Bath';
select is(array_agg(prefix order by prefix), '{d,gcn,gcpv}', 'a town beside a small region gets the largest free area')
from core.regions;
select is(ops.region_name('d'), 'Inside it and Washington', 'a region is named after its cities');
