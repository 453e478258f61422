-- core.premake creates the missing time partitions of one table at a time. It creates no partition that is already
-- older than the retention period.
select plan(10);

select results_eq(
    $$select lower_bound, upper_bound, period::oid from core.known_periods
      where parent = 'core.journey_points'::regclass order by 1$$,
    $$select lower_bound, upper_bound, period::oid from core.periods('core.journey_points') order by 1$$,
    'created periods are recorded'
);
update partman.part_config set premake = premake + 2;
select is(core.premake('core.journey_points'), 2, 'after the premake setting is raised by 2, core.premake creates two more daily partitions');
select is(
    (select max(upper_bound) from core.periods('core.crime_data')),
    date_trunc('month', now(), 'UTC') + interval '3 months', 'running core.premake for journey_points creates no partitions of crime_data'
);

-- With a retention period of ten days, older daily partitions are due for retirement. Once dropped, they are not
-- created again.
update partman.part_config set retention = '10 days'
where parent_table = 'core.journey_points';
select is(
    (
        select count(*)::integer from ops.partition_periods
        where parent = 'core.journey_points'::regclass and is_due
    ), 19, 'with a retention of ten days, the partitions from 29 to 11 days ago are due for retirement'
);
select is_empty(
    $$select lower_bound from ops.partition_periods where parent = 'core.crime_data'::regclass and is_due$$,
    'no partition of crime_data is due for retirement while the table has no retention period'
);
update partman.part_config set retention = '1 month'
where parent_table = 'core.crime_data';
select isnt_empty(
    $$select lower_bound from ops.partition_periods where parent = 'core.crime_data'::regclass and is_due$$,
    'old partitions of crime_data are due for retirement once a retention period is set'
);
do $$
declare
    v_period regclass;
begin
    for v_period in
        select period from ops.partition_periods where parent = 'core.journey_points'::regclass and is_due
    loop
        execute format('drop table %s', v_period);
    end loop;
end
$$;
select is(core.premake('core.journey_points'), 0, 'partitions older than the retention period are not recreated');
select is(
    (
        select count(*)::integer from core.known_periods
        where parent = 'core.journey_points'::regclass
    ), (select count(*)::integer from core.periods('core.journey_points')), 'dropped tables are forgotten'
);

-- A DBA detaches the partition of a future day by hand.
do $$
begin
    execute format(
        'alter table core.journey_points detach partition %s', core.make_period('core.journey_points', now() + interval '3 days')
    );
end
$$;
select is(core.premake('core.journey_points'), 0, 'core.premake does not recreate a detached partition');
select results_eq(
    $$select lower_bound from ops.partition_periods where parent = 'core.journey_points'::regclass and state = 'detached'$$,
    $$values (date_trunc('day', now(), 'UTC') + interval '3 days')$$,
    'ops.partition_periods lists the partition as detached'
);
