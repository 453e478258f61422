-- A new time partition gets a leaf partition for each region that has recent rows, and for no other region.
select plan(3);

insert into core.regions values ('dqcj', 'Washington'), ('gcpv', 'London');
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
values (gen_random_uuid(), now(), 'dqcjr', gen_random_uuid(), 'srid=4326;point(-77.03 38.9)');
update partman.part_config set premake = 9
where parent_table = 'core.journey_points';

select is(core.ensure_partitions(), 2, 'after premake is raised by 2 in part_config, ensure_partitions creates two more daily partitions');
select is(
    (select max(upper_bound) from core.periods('core.journey_points')),
    date_trunc('day', now(), 'UTC') + interval '10 days', 'with a premake of 9, partitions exist up to the ninth day after today'
);
select results_eq(
    $$select distinct l.lower_cell collate "default" from core.periods('core.journey_points') as p, core.leaves(p.period) as l
      where p.lower_bound > now() + interval '7 days' and l.lower_cell is not null$$,
    $$values ('dqcj')$$,
    'new time partitions get a leaf partition only for the region that has points this week'
);
