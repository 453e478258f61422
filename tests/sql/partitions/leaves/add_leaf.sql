select plan(8);

insert into core.crime_categories values ('partition test', 1, 'other', false);
select core.make_period('core.crime_data', '1950-01-01 00:00+00');
insert into core.crime_data (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select
    'test',
    n || '#1',
    '1950-01-02 00:00+00',
    cell,
    'exact',
    'partition test',
    'x',
    'srid=4326;point(0 0)'
from (values (1, 'u10h0'), (2, 'u10hz'), (3, 'u10j0'), (4, 'u10gz')) as rows (n, cell);

select is(
    core.add_leaf(core.make_period('core.crime_data', '1950-01-01 00:00+00'), 'u10h'), 2::bigint,
    'add_leaf moves the region''s rows out of the default partition'
);
select results_eq(
    $$select distinct a.attstattarget::integer
    from core.leaves(core.make_period('core.crime_data', '1950-01-01 00:00+00')) as l
    inner join pg_attribute as a on a.attrelid = l.leaf and a.attnum > 0$$,
    $$values (10)$$,
    'the new leaf and the default partition are analysed with a small sample'
);
select results_eq(
    $$select source_id from core.crime_data where source = 'test' and tableoid::regclass::text like '%\_u10h' order by 1$$,
    $$values ('1#1'), ('2#1')$$,
    'the new leaf partition holds only the region''s rows'
);
select is((
    select count(*)::integer from core.crime_data
    where source = 'test'
), 4, 'no row is lost');
select is(
    core.add_leaf(core.make_period('core.crime_data', '1950-01-01 00:00+00'), 'u10h'), 0::bigint, 'adding the same leaf again moves no rows'
);
select is(
    core.add_leaf(core.make_period('core.crime_data', '1950-01-01 00:00+00'), 'u10hb'), 0::bigint,
    'adding a leaf partition for a region inside an existing leaf''s region moves no rows'
);
select throws_ok(
    $$select core.add_leaf(core.make_period('core.crime_data', '1950-01-01 00:00+00'), 'x;drop')$$,
    '22023', null, 'an invalid geohash prefix is refused'
);
select throws_ok(
    $$select core.add_leaf(core.make_period('core.crime_data', '1950-01-01 00:00+00'), 'a')$$,
    '22023', null, 'the prefix "a" is refused, because geohashes do not use that letter'
);
