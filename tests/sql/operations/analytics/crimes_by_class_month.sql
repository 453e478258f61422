-- A city's crimes by offence class. Crimes that may be shown publicly are counted exactly. Hidden crimes that the other
-- views omit are added too, but their number is rounded down to a multiple of ten.
select plan(6);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Washington', 'America/New_York', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
select tests.add_coverage('Washington', 'washington', '{[2016-01-01 05:00+00, 2016-02-01 05:00+00), [2016-03-01 05:00+00, 2016-04-01 04:00+00)}');
insert into core.crime_precision values ('washington', '*', 'hidden'), ('washington', 'arson', 'exact');
select core.make_period('core.crime_data', m) from unnest('{2016-01-01 00:00+00,2016-02-01 00:00+00}'::timestamptz[]) as m;
insert into core.crime_data (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select
    'washington',
    gen_random_uuid(),
    '2016-01-15 12:00+00',
    c.cell,
    'exact',
    c.category,
    'x',
    st_setsrid(st_pointfromgeohash(c.cell), 4326)
from (
    values
    ('dqcjp', 'assault', 12), ('dqcjn', 'assault', 9), ('dqcjp', 'homicide', 8), ('dqcjp', 'kidnapping', 1), ('dqcjp', 'robbery', 9),
    ('dqcjp', 'arson', 1)
) as c (cell, category, crimes)
cross join lateral generate_series(1, c.crimes);

set local role analyst;
select results_eq(
    $$select crimes from analytics.crimes_by_class_month
      where month = '2016-01-01' and city = 'Washington' and offence_class = 'violence'$$,
    $$values (22::bigint)$$, 'the class total is the 12 crimes shown by cell plus the other 18 rounded down to 10'
);
select results_eq(
    $$select sum(crimes) from analytics.crimes_by_cell_month where month = '2016-01-01' and category <> 'arson'$$,
    $$values (12::numeric)$$, 'the view by cell shows 12 crimes, so subtracting it from the class total reveals only the rounded 10'
);
select results_eq(
    $$select crimes from analytics.crimes_by_class_month
      where month = '2016-01-01' and offence_class in ('property', 'robbery', 'vehicle') order by offence_class$$,
    $$values (1::bigint), (0), (0)$$, 'a single public crime is counted, but a few hidden crimes are shown as 0'
);
select results_eq(
    $$select min(month), max(month) from analytics.crimes_by_class_month$$,
    $$values ('2016-01-01'::date, '2016-03-01'::date)$$, 'months before and after the data have no rows'
);
select results_eq(
    $$select distinct why_empty from analytics.crimes_by_class_month where month = '2016-02-01' and city = 'Washington'$$,
    $$values ('no police force has published this month here')$$, 'a month without published data has no figures, and why_empty gives the reason'
);
select is(
    (select count(*) from analytics.crimes_by_class_month),
    (select count(distinct id) from analytics.crimes_by_class_month), 'ids are unique'
);
reset role;
