create or replace function core.partition_template(p_parent regclass) returns regclass
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select c.oid::regclass
from string_to_array(core.partman_config(p_parent) ->> 'template_table', '.') as t (parts)
inner join pg_catalog.pg_namespace as n on n.nspname = t.parts[1]
inner join pg_catalog.pg_class as c on c.relnamespace = n.oid and c.relname = t.parts[2]
$$;

comment on function core.partition_template(regclass) is
'Returns pg_partman''s template table for a partition set, or null if it has none.';
