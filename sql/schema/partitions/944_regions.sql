create or replace view ops.region_leaves as
with named as materialized (
    select
        prefix,
        ops.region_name(prefix) as label
    from core.regions
)

select
    coalesce(r.prefix, l.lower_cell) as prefix,
    r.label,
    l.parent,
    l.period,
    l.lower_bound,
    l.leaf,
    coalesce(
        case when c.reltuples < 0 then pg_catalog.pg_stat_get_live_tuples(c.oid) else c.reltuples::bigint end, 0
    ) as row_estimate,
    coalesce(pg_catalog.pg_total_relation_size(c.oid), 0) as bytes
from named as r
full outer join (
    select
        s.parent,
        p.period,
        p.lower_bound,
        t.leaf,
        t.lower_cell
    from core.partition_sets as s
    cross join lateral core.periods(s.parent) as p
    cross join lateral core.leaves(p.period) as t
    where t.lower_cell is not null
) as l on r.prefix = l.lower_cell
left join pg_catalog.pg_class as c on l.leaf = c.oid;
comment on view ops.region_leaves is 'Regions with their partitions.';
comment on column ops.region_leaves.label is 'The cities in the region; null if the leaf partition belongs to no region because a split or merge of regions is unfinished.';
comment on column ops.region_leaves.lower_bound is 'Start of the period, UTC.';
comment on column ops.region_leaves.row_estimate is 'The estimated number of rows, from the last VACUUM or ANALYZE, or from the activity statistics if neither has run.';
grant select on ops.region_leaves to operator;

create or replace trigger _100_skip_overlap before insert on core.regions
for each row execute function core.tg_regions__skip_overlap();
