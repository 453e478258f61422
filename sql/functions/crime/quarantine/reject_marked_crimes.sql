create or replace function core.reject_marked_crimes(p_marks jsonb) returns bigint
language sql volatile strict security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
as $$
with marks as materialized (
    select m.place, array_agg(m.field) as fields
    from jsonb_to_recordset(p_marks) as m (place integer, field text)
    where m.place is not null
    group by m.place
),

rejected as (
    update core.crime_candidates as c set action = 'rejected', reason = 'pile'
    where c.action = 'loaded' and exists (select from marks) and c.line_number in (
        select s.line_number from core.crime_staging as s inner join marks as m on s.fields[m.place] = any(m.fields)
    )
    returning 1
)

select count(*) from rejected
$$;

comment on function core.reject_marked_crimes(jsonb) is
'Rejects the rows of core.crime_candidates that have one of these core.placeholder_marks, and returns their number.';
