-- pg_partman 4.7 and 5 create each time partition ("period") as a plain table without sub-partitions. Adoption converts
-- such a table into one that has leaf partitions by region.
select plan(7);
set local role saferoute_owner;
set local client_min_messages = 'error';

create function pg_temp.plain() returns setof regclass language sql as $$
select p.period from core.periods('core.journey_points') as p
inner join pg_class as c on p.period = c.oid
where c.relkind = 'r'
order by p.lower_bound
$$;
create procedure pg_temp.drop_days(p_from integer)
language plpgsql as $$
declare
    v_period regclass;
begin
    for v_period in
        select p.period from core.periods('core.journey_points') as p where p.lower_bound > now() + make_interval(days => p_from)
    loop
        execute format('drop table %s', v_period);
    end loop;
end
$$;
create procedure pg_temp.adopt()
language plpgsql as $$
declare
    v_plain regclass [] := array(select pg_temp.plain());
begin
    perform core.realign_periods('core.journey_points');
    perform core.prepare_adoption('core.journey_points', u.plain) from unnest(v_plain) as u (plain);
    perform core.adopt_period('core.journey_points', u.plain) from unnest(v_plain) as u (plain);
end
$$;

call pg_temp.drop_days(2);
-- pg_partman 5.0.1 creates no partition for an empty table.
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
values (gen_random_uuid(), now(), 'dqcjr', gen_random_uuid(), 'srid=4326;point(-77 38.9)');
select partman.run_maintenance(p_parent_table := 'core.journey_points');
select ok((select count(*) from pg_temp.plain()) between 5 and 6, 'pg_partman''s maintenance creates plain tables');
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
select
    gen_random_uuid(),
    now() + interval '4 days',
    'dqcjr',
    gen_random_uuid(),
    'srid=4326;point(-77 38.9)'
from generate_series(1, 10);
call pg_temp.adopt();
select is_empty('select pg_temp.plain()', 'adoption partitions every plain table');
select is_empty(
    $$select p.period from core.periods('core.journey_points') as p
      where p.period::text <> 'core.journey_points' || core.period_suffix('core.journey_points', p.lower_bound)
          or (select count(*) from core.leaves(p.period) as l where l.lower_cell is null) <> 1$$,
    'each adopted time partition has the standard name and one default leaf partition'
);
select is((select count(*) from core.journey_points), 11::bigint, 'adoption keeps the rows');
select results_eq(
    $$select lower_bound, upper_bound, period::oid from core.known_periods
      where parent = 'core.journey_points'::regclass order by 1$$,
    $$select lower_bound, upper_bound, period::oid from core.periods('core.journey_points') order by 1$$,
    'core.known_periods lists the adopted periods'
);

update partman.part_config set retention = '10 days'
where parent_table = 'core.journey_points';
select core.choose_retention(365);
select partman.run_maintenance(p_parent_table := 'core.journey_points');
select is(
    (
        select count(*) from ops.partition_periods
        where parent = 'core.journey_points'::regclass and state = 'detached'
    ), 19::bigint, 'with archives, running pg_partman''s maintenance by hand detaches the expired partitions and drops none'
);
select is(core.premake('core.journey_points'), 0, 'core.premake does not recreate the detached partitions');
