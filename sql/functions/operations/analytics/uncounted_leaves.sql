create or replace function core.uncounted_leaves() returns table (leaf regclass, rows_written bigint, day timestamptz)
language sql volatile security invoker
set search_path = core, public, pg_temp
as $$
-- Detect new rows through PostgreSQL's insert statistics, because that adds no work to position uploads. A crash resets
-- the statistics to 0, and all days are then counted again.
select l.leaf, pg_catalog.pg_stat_get_tuples_inserted(l.leaf), p.lower_bound
from core.periods('core.journey_points') as p
cross join lateral core.leaves(p.period) as l
left join core.counted_leaves as c on c.leaf = l.leaf
where p.upper_bound <= now() and c.rows_written is distinct from pg_catalog.pg_stat_get_tuples_inserted(l.leaf)
order by p.lower_bound, l.leaf
$$;

comment on function core.uncounted_leaves() is
'Returns the leaf partitions of core.journey_points, for completed days, that have received rows since core.count_people counted them. Each row has the partition, its insert count and the start of its day.';
