-- Updating pg_partman from 4.7 to 5 drops and recreates its tables, so no view of ours may depend on them. The function
-- ops.part_config reads pg_partman's settings instead.
select plan(3);

select results_eq(
    'select parent::text, premake, retention from ops.part_config() order by 1',
    $$values ('core.crime_data', 2, null), ('core.journey_points', 7, interval '30 days')$$,
    'ops.part_config returns the premake and retention settings of both partitioned tables'
);
set local role operator;
select isnt_empty('select from ops.part_config()', 'an operator can call ops.part_config without rights on pg_partman''s tables');
reset role;
select is_empty(
    $$select r.ev_class::regclass, d.refobjid::regclass
      from pg_depend as d
      inner join pg_rewrite as r on d.classid = 'pg_rewrite'::regclass and r.oid = d.objid
      inner join pg_class as v on v.oid = r.ev_class
      inner join pg_class as t on d.refclassid = 'pg_class'::regclass and t.oid = d.refobjid
      where t.relnamespace = 'partman'::regnamespace and v.relnamespace <> 'partman'::regnamespace$$,
    'no view of ours depends on pg_partman''s tables, which would block the update'
);
