create or replace function core.is_personal_table(p_relation regclass) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select c.relkind in ('r', 'p', 'f') and (
    exists (select from core.user_data as d where d.relation = c.oid)
    or exists (select from core.retentions as r where c.oid = any(r.relations))
    or (c.relrowsecurity and c.relnamespace = 'core'::regnamespace)
    -- This finds detached periods, copies, and the tables that a DBA has not registered yet.
    or exists (
        select from pg_catalog.pg_attribute as a
        where a.attrelid = c.oid and a.attname = 'user_id' and a.atttypid = 'uuid'::regtype
    )
)
from pg_catalog.pg_class as c
where c.oid = coalesce(pg_partition_root(p_relation), p_relation)
$$;

comment on function core.is_personal_table(regclass) is
'Returns whether a relation is a table with personal data, or a partition of one.';
