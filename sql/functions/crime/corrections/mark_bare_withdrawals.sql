create or replace function core.mark_bare_withdrawals(p_load core.crime_loads) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
as $$
with withdrawals as materialized (
    select c.line_number, k.source_id, k.occurred_at
    from core.crime_candidates as c
    inner join core.crime_staging as s on c.line_number = s.line_number
    cross join lateral (
        select min(o.source_id) as source_id, min(o.occurred_at) as occurred_at
        from core.crime_key as o
        where o.source = c.source
            and core.publishers_id(o.source_id) = core.trim_field(s.fields[(p_load.columns ->> 'id')::integer])
        having count(*) = 1
    ) as k
    where c.reason = 'time' and (
        c.line_number in (select core.unfounded_rows(p_load))
        or c.published_category = any(array(select core.non_crimes(array(
            select distinct n.published_category from core.crime_candidates as n
            where n.reason = 'time' and n.category = 'other'
        ))))
    )
)

update core.crime_candidates as c set reason = 'no crime', source_id = w.source_id, occurred_at = w.occurred_at
from withdrawals as w
where w.line_number = c.line_number
$$;

comment on function core.mark_bare_withdrawals(core.crime_loads) is
'Lets a row that has only an id and a name or status such as "Unfounded" withdraw its crime, '
'if just one crime has that id.';
