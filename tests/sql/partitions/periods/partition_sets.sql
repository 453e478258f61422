-- Tests the partitions of a fresh installation.
select plan(9);

select is(
    (select count(*)::integer from core.periods('core.journey_points')), 37,
    'journey_points has partitions for 29 past days, today and 7 future days'
);
select is(
    (select min(lower_bound) from core.periods('core.journey_points')),
    date_trunc('day', now(), 'UTC') - interval '29 days', 'the oldest partition of journey_points is for the day 29 days ago'
);
select ok(
    (select max(upper_bound) from core.periods('core.crime_data')) > now() + interval '2 months',
    'crime_data has partitions for two months ahead'
);
select is_empty(
    $$select p.period from core.partition_sets as s, core.periods(s.parent) as p
      inner join pg_class as c on c.oid = p.period where c.relkind <> 'p'$$,
    'every time partition is itself partitioned by geohash cell'
);
select is_empty(
    $$select p.period from core.partition_sets as s, core.periods(s.parent) as p
      where (select count(*) from core.leaves(p.period) as l where l.lower_cell is null) <> 1$$,
    'every time partition has one default leaf partition'
);
select is_empty(
    $$select i.inhrelid::regclass from pg_inherits as i
      inner join core.partition_sets as s on s.parent = i.inhparent
      inner join pg_class as c on c.oid = i.inhrelid
      where pg_get_expr(c.relpartbound, c.oid) = 'DEFAULT'$$,
    'there is no default partition at the time level, because it would prevent DETACH CONCURRENTLY'
);
select results_eq(
    $$select parent_table, retention, retention_keep_table, infinite_time_partitions
      from partman.part_config order by 1$$,
    $$values ('core.crime_data', null, true, true), ('core.journey_points', '30 days', false, true)$$,
    'pg_partman manages both partitioned tables, and drops only positions'
);
select is(core.ensure_partitions(), 0, 'a second run of ensure_partitions creates nothing');
select is(core.register_partitions('core.crime_data'), false, 'registering again changes nothing');
