create or replace function core.mark_rewritten_crimes(p_counts core.edition_counts) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with stored as (
    select e.source_id, e.side, core.is_rewritten(e, least(
        avg((e.evidence is not null)::integer) over (partition by date_trunc('month', e.local_time)),
        avg((e.evidence is not null)::integer) over (partition by e.name)
    ), p_counts) as is_rewritten
    from core.edition_crimes as e
    where e.source = p_counts.source and e.side <> 'file'
)

update core.crime_candidates as c set action = 'removed', reason = 'rewritten'
from stored as s
where c.source = p_counts.source and c.source_id = s.source_id and c.action in ('removed', 'nearby') and s.is_rewritten
$$;

comment on function core.mark_rewritten_crimes(core.edition_counts) is
'Marks for removal the stored crimes of one source for which core.is_rewritten holds.';
