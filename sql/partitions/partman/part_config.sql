create or replace function ops.part_config()
returns table (parent regclass, premake integer, retention interval)
language sql stable parallel safe security definer
rows 2
set search_path = core, public, pg_temp
as $$
select s.parent, c.premake, ops.retention_of(c.retention)
from partman.part_config as c
inner join core.partition_sets as s on core.qualified_name(s.parent) = c.parent_table
$$;

comment on function ops.part_config() is
'Returns pg_partman''s premake and retention settings for our partitioned tables. Views must use this function instead of reading pg_partman''s configuration table. The upgrade from pg_partman 4.7 to 5 drops that table, and would fail if a view depended on it.';
grant execute on function ops.part_config() to operator;
