create or replace function core.absent_periods(p_parent regclass) returns timestamptz[]
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(array_agg(distinct absent.lower_bound order by absent.lower_bound), '{}')
from (
    select a.lower_bound
    from core.partition_archives as a
    where a.parent = p_parent
        and a.superseded_by is null
        and a.dropped_at is not null
        and (a.restored_at is null or a.restored_as is not null)
    union all
    select k.lower_bound
    from core.known_periods as k
    where k.parent = p_parent
        -- NOT IN reads the catalogue once, and not once for each period. Every query of analytics.crimes runs this.
        and k.period not in (
            select i.inhrelid from pg_catalog.pg_inherits as i where i.inhparent = p_parent and not i.inhdetachpending
        )
) as absent
$$;

comment on function core.absent_periods(regclass) is
'Returns the start times of the time partitions whose rows are wholly or partly missing from a partitioned table, because those partitions are detached or exist only in an archive.';
