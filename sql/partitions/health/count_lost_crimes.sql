create or replace function core.count_lost_crimes(p_since timestamptz, p_until timestamptz)
returns table (lower_bound timestamptz, crimes bigint)
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
set plan_cache_mode = 'force_custom_plan'
as $$
begin
    return query
    select n.month, sum(n.crimes)::bigint
    from (
        select date_trunc('month', k.occurred_at) as month, count(*) as crimes
        from core.crime_key as k where k.occurred_at >= p_since and k.occurred_at < p_until group by 1
        union all
        select date_trunc('month', d.occurred_at) as month, -count(*) as crimes
        from core.crime_data as d where d.occurred_at >= p_since and d.occurred_at < p_until group by 1
    ) as n
    where not exists (
        select from core.partition_archives as a
        where a.parent = 'core.crime_data'::regclass and a.lower_bound = n.month and a.superseded_by is null
            and a.dropped_at is not null and (a.restored_at is null or a.restored_as is not null)
    ) and not exists (
        select from ops.partition_periods as p
        where p.parent = 'core.crime_data'::regclass and p.lower_bound = n.month
            and p.state in ('detaching', 'detached')
    )
    group by 1
    having sum(n.crimes) > 0;
end
$$;

comment on function core.count_lost_crimes(timestamptz, timestamptz) is
'Counts by month the crimes that core.crime_key knows and core.crime_data lacks. Archived and detached months are '
'left out, because their crimes still exist.';
