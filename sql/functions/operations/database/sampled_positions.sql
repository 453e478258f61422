create or replace function core.sampled_positions()
returns table (root regclass, relation regclass, column_name name, is_stored boolean)
language sql stable security invoker
set search_path = core, public, pg_temp
as $$
select
    coalesce(pg_partition_root(c.oid), c.oid::regclass) as root,
    c.oid::regclass as relation,
    a.attname,
    s.is_stored
from pg_catalog.pg_class as c
inner join pg_catalog.pg_namespace as n on c.relnamespace = n.oid
cross join lateral core.position_columns(c.oid) as a
cross join
    lateral (
        select count(*) > 0 as is_stored from pg_catalog.pg_stats as t
        where t.schemaname = n.nspname and t.tablename = c.relname and t.attname = a.attname
    ) as s
where
    c.relkind in ('r', 'p') and c.relpersistence <> 't' and n.nspname <> 'partman'
    and (s.is_stored or a.attstattarget is distinct from 0)
$$;

comment on function core.sampled_positions() is
'Returns the columns with people''s positions that have statistics, or would get them at the next ANALYZE. The root is '
'the partitioned table, or else the table itself.';
