-- Tests the functions that are used to retire (archive and drop) old partitions and to restore them.
select plan(16);

set local timezone = 'UTC';
select core.make_period('core.journey_points', '2020-03-05', '{dqcj}');
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
select
    gen_random_uuid(),
    '2020-03-05 10:00'::timestamptz + n * interval '1 second',
    case when n > 2 then 's0000' else 'dqcjr' end,
    gen_random_uuid(),
    'srid=4326;point(0 0)'
from generate_series(1, 5) as n;

create temporary view contents as
select
    regexp_replace(c.leaf::text collate "default", '^.*_', '') as leaf,
    c.row_count,
    c.digest
from core.periods('core.journey_points') as p
cross join lateral core.leaf_contents(p.period) as c
where p.lower_bound = '2020-03-05';
create temporary table before on commit drop as select * from contents;
select results_eq(
    'select leaf, row_count from before order by leaf',
    $$values ('default', 3::bigint), ('dqcj', 2)$$,
    'every leaf is counted'
);
update core.journey_points set battery_pct = 5
where recorded_at = '2020-03-05 10:00:04';
select results_eq(
    'select c.leaf from contents as c inner join before as b using (leaf) where b.digest <> c.digest',
    $$values ('default')$$,
    'changing a row changes the digest of its leaf partition only'
);
update core.journey_points set battery_pct = null
where recorded_at = '2020-03-05 10:00:04';
select results_eq('select * from contents', 'select * from before', 'undoing the change restores the digest');

select is(core.absent_periods('core.journey_points'), '{}', 'absent_periods is empty while no partition is detached or archived');
select lives_ok(
    format('alter table core.journey_points detach partition %s', core.make_period('core.journey_points', '2020-03-05')),
    'a time partition can be detached by hand'
);
select is(
    core.absent_periods('core.journey_points'), '{2020-03-05}'::timestamptz[], 'absent_periods lists a detached partition'
);
insert into core.partition_archives (
    parent, lower_bound, upper_bound, file_name, file_digest, file_bytes, row_count, leaf_rows, dropped_at
) values ('core.journey_points', '2020-03-04', '2020-03-05', 'a', 'a', 1, 1, '{}', now());
select is(
    core.absent_periods('core.journey_points'),
    '{2020-03-04,2020-03-05}'::timestamptz[],
    'absent_periods lists a partition that exists only in an archive'
);
select core.attach_period(
    'core.journey_points', '2020-03-05', ('core.journey_points' || core.period_suffix('core.journey_points', '2020-03-05'))::regclass
);
update core.partition_archives set restored_at = now();
select is(core.absent_periods('core.journey_points'), '{}', 'absent_periods does not list partitions that have been reattached or restored');

select core.build_period('core.journey_points', '2020-03-07', 'a_day', '{ez3f}');
select results_eq(
    $$select relname from pg_class where relname like 'a_day%' and relkind in ('r', 'p') order by 1$$,
    $$values ('a_day'::name), ('a_day_default'), ('a_day_ez3f')$$,
    'build_period creates a standalone table with its leaf partitions'
);
select core.attach_period('core.journey_points', '2020-03-07', 'core.a_day');
select results_eq(
    $$select leaf::text from core.leaves(core.make_period('core.journey_points', '2020-03-07'))$$,
    $$select 'core.' || core.period_name('core.journey_points', '2020-03-07') || leaf from unnest('{_ez3f,_default}'::text []) as leaf$$,
    'attach_period renames the leaf partitions to their standard names'
);
select is_empty(
    $$select relname from pg_class where relname like 'a_day%'$$,
    'attach_period renames the indexes too'
);
select is_empty(
    $$select conname from pg_constraint where conname = 'period_bounds'$$,
    'no redundant period_bounds constraint remains after attach_period'
);

insert into core.regions (prefix, label) values ('dqcj', 'a'), ('ez3f', 'b');
select is(core.regions_of('{dqcjr,dqcjq,s0000}'), '{dqcj}', 'regions_of returns only the regions that contain one of the given cells');

select is_empty(
    $$select r.rolname, t.name
      from pg_roles as r,
        unnest('{partition_archives,known_periods,maintenance_runs}'::text []) as t (name)
      where r.rolname in ('operator', 'analyst', 'authenticator', 'authenticated', 'integrator', 'web_anon', 'saferoute_api', 'worker')
        and has_table_privilege(r.rolname, 'core.' || t.name, 'select, insert, update, delete')$$,
    'only the owner can access the partition bookkeeping tables'
);
select is_empty(
    $$select r.rolname, p.proname
      from pg_roles as r, pg_proc as p
      where r.rolname in ('operator', 'analyst', 'authenticator', 'authenticated', 'integrator', 'web_anon', 'saferoute_api', 'worker')
        and p.proname in ('drop_archived', 'bring_back', 'attach_period', 'build_period', 'drop_beside', 'rename_period')
        and has_function_privilege(r.rolname, p.oid, 'execute')$$,
    'only the owner can retire or restore partitions'
);
set local role operator;
select lives_ok('select * from ops.partition_periods', 'an operator can read ops.partition_periods');
