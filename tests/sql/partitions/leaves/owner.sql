-- If a superuser runs maintenance by hand, the new partitions still belong to saferoute_owner.
select plan(2);

select is(session_user::text, 'postgres', 'this test runs as a superuser');
select core.make_period('core.crime_data', '1901-01-01 00:00+00', '{gcp}');
select is_empty(
    $$select t.relid from pg_partition_tree('core.crime_data') as t
      inner join pg_class as c on c.oid = t.relid where c.relowner <> 'saferoute_owner'::regrole$$,
    'every time partition and leaf partition belongs to saferoute_owner'
);
