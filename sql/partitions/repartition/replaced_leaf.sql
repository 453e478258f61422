create or replace function core.replaced_leaf(p_repartition_id bigint, p_prefix text) returns regclass
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select l.leaf
from core.repartitions as r
cross join lateral core.leaves(r.period) as l
inner join pg_catalog.pg_class as c on l.leaf = c.oid
where r.repartition_id = p_repartition_id and l.leaf = any(r.old_leaves)
    and (l.lower_cell is null or starts_with(p_prefix, l.lower_cell) or starts_with(l.lower_cell, p_prefix))
order by l.lower_cell is null, pg_relation_size(l.leaf) desc, c.reltablespace desc
limit 1
$$;

comment on function core.replaced_leaf(bigint, text) is
'Returns the old leaf from which a new leaf of a repartition takes its rows, or the largest one in a merge. A null '
'prefix stands for the default partition.';
