create or replace function core.reject_examples(p_load core.crime_loads) returns jsonb
language sql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
-- Avoid nested loops. The statistics lack the imported rows, so the planner may expect one row and choose a join that
-- takes quadratic time.
set enable_nestloop = 'off'
as $$
select coalesce(jsonb_object_agg(
    f.reason, jsonb_build_object('line', f.line_number, 'value', core.reject_value(p_load, s.fields, f.reason))
), '{}')
from (
    select c.reason, min(c.line_number) as line_number
    from core.crime_candidates as c where c.action = 'rejected' group by c.reason
) as f
inner join core.crime_staging as s on s.line_number = f.line_number
$$;

comment on function core.reject_examples(core.crime_loads) is
'Returns an object that maps each rejection reason to the line number and value of the first staged row rejected for it.';
