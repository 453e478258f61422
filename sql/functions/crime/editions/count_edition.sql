create or replace function core.count_edition() returns setof core.edition_counts
language sql stable security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with totals as (
    select
        source,
        count(*) filter (where side <> 'file') as stored,
        count(*) filter (where side <> 'stored') as offered,
        count(*) filter (where side = 'both') as repeated,
        -- These four count stored crimes. The first three include the repeated ones.
        count(*) filter (where side <> 'file' and evidence is not null) as paired,
        count(*) filter (where side <> 'file' and is_paired_by_kind) as paired_by_kind,
        count(*) filter (where side <> 'file' and evidence in ('certain', 'sure')) as paired_surely,
        count(*) filter (where side <> 'file' and evidence is not null and is_retimed) as retimed,
        -- These count the crimes that fit the other side's area and kinds, and then also its days and hours.
        count(*) filter (where is_alike and side = 'stored') as alike_stored,
        count(*) filter (where is_alike and side = 'file') as alike_offered,
        count(*) filter (where is_alike and is_timely is not false) as alike_and_timely
    from core.edition_crimes
    where is_inside
    group by source
),

days as (
    select
        source, count(*) as crimes, avg(is_near::integer) as share_near,
        count(*) filter (where side = 'stored') = count(*) filter (where side = 'file') as is_equal
    from core.edition_crimes
    where is_inside and side <> 'both'
    group by source, local_time::date
),

rhythms as (
    select
        source,
        -- This is the share of the crimes whose day has equally many on both sides.
        sum(crimes) filter (where is_equal) / sum(crimes) as share_on_equal_days,
        count(distinct crimes) as sizes_of_days,
        avg(share_near) as share_near
    from days
    group by source
)

select t.*, r.share_on_equal_days, r.sizes_of_days, r.share_near
from totals as t left join rhythms as r on t.source = r.source
$$;

comment on function core.count_edition() is
'Counts core.edition_crimes for each source, in the period that the file and the stored crimes both cover.';
