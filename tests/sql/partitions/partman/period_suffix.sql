-- A partitioned table keeps the naming scheme of its partitions when pg_partman is updated from 4.7 to 5.
select plan(3);

update partman.part_config set datetime_string = 'YYYY_MM'
where parent_table = 'core.crime_data';
select is(
    core.make_period('core.crime_data', '1950-01-31 00:00+00')::text, 'core.crime_data_p1950_01', 'a table registered by pg_partman 4.7 gets partition names like p1950_01'
);
update partman.part_config set datetime_string = 'YYYYMMDD'
where parent_table = 'core.crime_data';
select is(
    core.make_period('core.crime_data', '1950-02-28 00:00+00')::text, 'core.crime_data_p19500201', 'a table registered by pg_partman 5 gets partition names like p19500201'
);
delete from partman.part_config
where parent_table = 'core.crime_data';
select matches(
    core.period_suffix('core.crime_data', '1950-03-01 00:00+00'), '^_p1950_?03(01)?$',
    'a table that is not registered with pg_partman gets partition names in the style of the installed version'
);
