create or replace function ops.count_leaves() returns table (parent regclass, leaves bigint, relations bigint)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
-- pg_partition_tree would lock every table that it counts.
with recursive tree as (
    select s.parent, s.parent::oid as relation from core.partition_sets as s
    union all
    select t.parent, i.inhrelid from tree as t inner join pg_catalog.pg_inherits as i on t.relation = i.inhparent
)

select
    t.parent,
    count(*) filter (where c.relkind = 'r') as leaves,
    sum(1 + (select count(*) from pg_catalog.pg_index as i where i.indrelid = t.relation))::bigint as relations
from tree as t
inner join pg_catalog.pg_class as c on t.relation = c.oid
group by t.parent
$$;

comment on function ops.count_leaves() is
'Returns the number of leaves of each partition set, and of all its tables and indexes. A statement that gives neither '
'times nor cells locks all of those.';
grant execute on function ops.count_leaves() to operator;
