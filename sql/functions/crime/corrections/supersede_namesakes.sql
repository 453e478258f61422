create or replace function core.supersede_namesakes() returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
insert into core.crime_candidates (source, source_id, published_at, action, reason, stood_at, stood_in)
select distinct n.source, n.stored_id, n.published_at, 'removed', 'superseded', n.occurred_at, n.cell
from core.crime_namesakes as n
where n.verdict in ('same', 'double') and not exists (
    select from core.crime_candidates as c
    where c.action <> 'rejected' and c.source = n.source and c.source_id = n.stored_id
)
$$;

comment on function core.supersede_namesakes() is
'Marks for removal the corrected crimes of core.crime_namesakes whose source_id no imported row takes over.';
