create or replace function core.qualified_name(p_table regclass) returns text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select n.nspname || '.' || c.relname
from pg_catalog.pg_class as c inner join pg_catalog.pg_namespace as n on n.oid = c.relnamespace
where c.oid = p_table
$$;

comment on function core.qualified_name(regclass) is
'Returns a table''s schema and name without quotes, as pg_partman writes them, or null if the table has been dropped.';
