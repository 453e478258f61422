create or replace view ops.partition_periods as
with standing as (
    select
        i.inhparent as parent,
        i.inhrelid as period,
        bounds[1] as lower_bound,
        bounds[2] as upper_bound,
        case when i.inhdetachpending then 'detaching' else 'attached' end as state
    from core.partition_sets as s
    inner join pg_catalog.pg_inherits as i on s.parent = i.inhparent
    cross join lateral core.period_bounds(i.inhrelid) as bounds
    where bounds is not null
    union all
    select
        k.parent,
        k.period,
        k.lower_bound,
        k.upper_bound,
        'detached' as state
    from core.known_periods as k
    inner join pg_catalog.pg_class as c on k.period = c.oid
    where not exists (
        select from pg_catalog.pg_inherits as i
        where i.inhrelid = k.period
    )
),

newest as (
    select distinct on (a.parent, a.lower_bound) a.*
    from core.partition_archives as a
    where a.superseded_by is null
    order by a.parent asc, a.lower_bound asc, a.archive_id desc
)

select
    coalesce(p.parent, a.parent)::regclass as parent,
    coalesce(p.lower_bound, a.lower_bound) as lower_bound,
    coalesce(p.upper_bound, a.upper_bound) as upper_bound,
    coalesce(p.state, case when a.restored_as is null then 'archived' else 'beside' end) as state,
    coalesce(p.period::regclass, a.restored_as) as period,
    l.leaves,
    case when p.period is null then a.row_count else l.row_estimate end as row_estimate,
    l.bytes,
    a.file_name as archive,
    coalesce(
        p.period is not null and p.upper_bound <= ops.believed_now() - k.retention
        and coalesce(a.keep_until, '-infinity') <= ops.believed_now(), false
    ) as is_due,
    case
        when p.period is not null and k.retention is not null then greatest(p.upper_bound + k.retention, a.keep_until)
    end as due_at
from standing as p
full outer join newest as a on p.parent = a.parent and p.lower_bound = a.lower_bound
left join ops.part_config() as k on k.parent = coalesce(p.parent, a.parent)
left join lateral (
    select
        count(*) filter (where c.oid <> coalesce(p.period, a.restored_as)) as leaves,
        sum(greatest(c.reltuples, 0))::bigint as row_estimate,
        sum(pg_catalog.pg_total_relation_size(c.oid))::bigint as bytes
    from pg_catalog.pg_class as c
    where c.relkind = 'r' and c.oid in (
        select coalesce(p.period, a.restored_as)
        union all
        select i.inhrelid
        from pg_catalog.pg_inherits as i
        where i.inhparent = coalesce(p.period, a.restored_as) and not i.inhdetachpending
    )
) as l on true;
comment on view ops.partition_periods is 'All time partitions (periods) of the partitioned tables, including archived ones.';
comment on column ops.partition_periods.state is 'One of attached, detaching (a DETACH CONCURRENTLY was interrupted), detached (its rows are not visible through the parent table), archived (dropped, and only in the archive file) or beside (restored as a separate table).';
comment on column ops.partition_periods.leaves is 'The number of the period''s subpartitions by region (leaves). It is 0 for a period that pg_partman created as an unpartitioned table, until maintenance converts it.';
comment on column ops.partition_periods.row_estimate is 'The number of rows as of the last VACUUM or ANALYZE. It is exact for an archived period.';
comment on column ops.partition_periods.is_due is 'Whether the period is due to be retired (removed from the database). It is due once part_config.retention has passed since its end, unless it was restored from an archive and is still to be kept.';
comment on column ops.partition_periods.due_at is 'When the period is due to be retired; null if its rows are kept indefinitely.';
grant select on ops.partition_periods to operator;
