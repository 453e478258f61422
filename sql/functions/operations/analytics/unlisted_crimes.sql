-- This is a function, not a query inside the view, because EXPLAIN ANALYZE prints the row count of every step of a view
-- and would reveal the size of suppressed groups. For a function it only shows the rows returned.
create or replace function analytics.unlisted_crimes(p_city text, p_month date)
returns table (cell text, category text, offence_class text, crimes bigint)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
rows 10
as $$
with counted as (
    select g.*, c.offence_class, s.k, case when g.hidden_crimes < s.k then g.hidden_crimes else 0 end as withheld
    from core.crime_groups(p_city, p_month, 'month', 5) as g
    inner join core.crime_categories as c on g.category = c.category
    cross join analytics.smallest_group() as s (k)
)

select g.cell, g.category, g.offence_class, g.public_crimes + g.hidden_crimes - g.withheld as crimes
from counted as g where g.public_crimes + g.hidden_crimes > g.withheld
union all
-- Groups that are too small to show separately still count in a city's total, but their sum is rounded down to a
-- multiple of k. Otherwise an analyst could subtract the figures of crimes_by_cell_month from the total and learn the
-- size of such a group.
select null as cell, null as category, g.offence_class, sum(g.withheld)::bigint / g.k * g.k as crimes
from counted as g where p_city is not null
group by g.offence_class, g.k having sum(g.withheld) >= g.k
order by cell, category, offence_class
$$;

comment on function analytics.unlisted_crimes(text, date) is
'Returns what the monthly views add to the view crimes: a city''s hidden crimes, as far as anonymity allows, or for '
'null the crimes outside all cities. A row without a cell counts only for its class.';
grant execute on function analytics.unlisted_crimes(text, date) to analyst;
