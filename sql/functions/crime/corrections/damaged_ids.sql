create or replace function core.damaged_ids(p_load core.crime_loads) returns table (source text, id text)
language sql stable security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
-- A row without a readable time has no source_id.
with damaged as materialized (
    select c.source, core.trim_field(s.fields[(p_load.columns ->> 'id')::integer]) as id
    from core.crime_candidates as c inner join core.crime_staging as s on c.line_number = s.line_number
    where c.action = 'rejected' and not core.is_publishers_word(c)
)

select d.source, d.id from damaged as d
except
select c.source, core.publishers_id(c.source_id) as id
from core.crime_candidates as c
where exists (select from damaged) and (c.action in ('loaded', 'replaced', 'unchanged') or c.reason = 'no crime')
$$;

comment on function core.damaged_ids(core.crime_loads) is
'Returns the publisher''s ids that the imported file has only in damaged rows.';
