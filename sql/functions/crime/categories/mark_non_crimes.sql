create or replace function core.mark_non_crimes() returns text
language sql volatile security invoker
set search_path = core, public, pg_temp
as $$
with marked as (
    update core.crime_candidates as c set action = 'rejected', reason = 'no crime'
    where c.action = 'loaded' and c.category = 'other' and c.published_category = any(array(
        select core.non_crimes(array(select distinct o.published_category from core.crime_candidates as o where o.category = 'other'))
    ))
    returning c.published_category
)

select format(
    '%s rows are no crimes, and are left out: %s%s. To keep a name, give it a category with `saferoute crime-names map`, and import again',
    sum(n.rows), array_to_string((array_agg(quote_literal(left(n.name, 60)) order by n.rows desc, n.name))[:5], ', '),
    case when count(*) > 5 then ' and others' end
)
from (select m.published_category as name, count(*) as rows from marked as m group by 1) as n
having count(*) > 0
$$;

comment on function core.mark_non_crimes() is
'Marks the rows of core.crime_candidates that are no crimes for core.leave_out_rows. Returns a note for the operator, or null if there are none.';
