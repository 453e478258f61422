create or replace function core.is_own_table(p_table regclass) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select c.relkind in ('r', 'p', 'm', 'f') and not c.relispartition and c.relpersistence <> 't'
    and not exists (select from core.installed_objects as o where o.name = 'table ' || core.qualified_name(p_table))
from pg_catalog.pg_class as c where c.oid = p_table
$$;

comment on function core.is_own_table(regclass) is
'Returns whether a DBA or an extension has added this table or materialized view. Partitions and temporary tables do '
'not count.';
