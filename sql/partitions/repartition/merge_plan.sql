create or replace function core.merge_plan(p_prefix text)
returns table (parent regclass, period regclass, lower_bound timestamptz, old_leaves regclass[], prefixes text[])
language sql stable strict security invoker
set search_path = core, public, pg_temp
as $$
select
    s.parent,
    p.period,
    p.lower_bound,
    -- If some of the 32 child prefixes have no leaf partition, their rows may be in the default partition. The merge
    -- must then replace the default partition too, in order to move those rows out of it.
    case when o.children = 32 then o.leaves else o.leaves || d.leaf end,
    array[p_prefix]
from core.partition_sets as s
cross join lateral core.periods(s.parent) as p
cross join lateral (
    select
        array_agg(l.leaf order by l.lower_cell) as leaves,
        count(*) filter (where l.lower_cell = any(core.child_prefixes(p_prefix))) as children
    from core.leaves(p.period) as l
    where starts_with(l.lower_cell, p_prefix) and l.lower_cell <> p_prefix
) as o
inner join lateral core.leaves(p.period) as d on d.lower_cell is null
where o.leaves is not null
order by s.parent::text, p.lower_bound
$$;

comment on function core.merge_plan(text) is
'Returns the work needed to merge the regions within this geohash prefix into one. There is one row for each time partition that has leaf partitions for those regions, with the leaf partitions that the merged partition would replace.';
