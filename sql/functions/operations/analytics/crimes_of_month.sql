-- This is a function, not a query inside the view, because EXPLAIN ANALYZE prints the row count of every step of a view
-- and would reveal the size of suppressed groups. For a function it only shows the rows returned.
create or replace function analytics.crimes_of_month(p_month date)
returns table (city text, cell text, category text, crimes bigint, geom geometry)
language sql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
rows 200
as $$
select core.warn_of_gaps(c.walkable_bounds, coalesce(c.name, 'any city'), m.first_day::date, (m.first_day + interval '1 month')::date)
from date_trunc('month', p_month::timestamp) as m (first_day) left join core.cities as c on true;

select g.city, g.cell, g.category, n.crimes, g.geom
from core.crime_groups(p_month, 'month', 5) as g
cross join lateral (
    select g.public_crimes + case when g.hidden_crimes >= analytics.smallest_group() then g.hidden_crimes else 0 end
) as n (crimes)
where n.crimes > 0
$$;

comment on function analytics.crimes_of_month(date) is
'Returns the rows of crimes_by_cell_month for the month that contains the given day. It warns of gaps in the data.';
grant execute on function analytics.crimes_of_month(date) to analyst;
