create or replace function core.keep_missing_crimes(p_load core.crime_loads) returns void
language sql volatile strict security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with missing as materialized (
    select * from core.judge_omissions(p_load)
),

periods as (
    select
        c.source, count(*) as stored, count(*) filter (where c.action = 'kept') as lacking_at_ends,
        min(c.published_at) as since, max(c.published_at) as until
    from core.crime_candidates as c
    where c.action in ('removed', 'kept', 'replaced', 'unchanged')
    group by c.source
),

-- Late reports make up for withdrawals. Rows of new days do not, or they would hide the cut in a growing file.
gains as (
    select c.source, count(*) as loaded
    from core.crime_candidates as c inner join periods as p on c.source = p.source
    where c.action = 'loaded' and c.published_at between p.since and p.until
    group by c.source
),

losses as (
    select
        m.source,
        count(*) filter (where m.looks_withdrawn or m.is_expected) as lacking,
        count(*) filter (where m.fate in ('corrected', 'rewritten', 'redated')) as loaded_again
    from missing as m
    group by m.source
),

verdicts as materialized (
    select l.source, core.is_large_loss(
        l.lacking + p.lacking_at_ends - greatest(g.loaded - l.loaded_again, 0), p.stored
    ) as is_large
    from losses as l
    inner join periods as p on l.source = p.source
    left join gains as g on l.source = g.source
)

update core.crime_candidates as c set action = 'kept'
from missing as m inner join verdicts as v on m.source = v.source
where c.action = 'removed' and c.source = m.source and c.source_id = m.source_id
    and m.fate in ('omitted', 'hidden') and (v.is_large or not m.looks_withdrawn)
$$;

comment on function core.keep_missing_crimes(core.crime_loads) is
'Decides for an import without a stated intent which missing crimes stay, and marks them as kept. All stay if the '
'file lacks too many (core.is_large_loss), and otherwise those that do not look withdrawn (core.judge_omissions).';
