create or replace function analytics.crimes_of_month(p_month date)
returns table (city text, cell text, category text, crimes bigint, geom geometry)
language sql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
rows 200
as $$
select core.warn_of_gaps(c.walkable_bounds, coalesce(c.name, 'any city'), m.first_day::date, (m.first_day + interval '1 month')::date)
from date_trunc('month', p_month::timestamp) as m (first_day) left join core.cities as c on true;

select v.city, v.cell, v.category, v.crimes, v.geom from analytics.crimes_by_cell_month as v
where v.month = date_trunc('month', p_month::timestamp)::date
order by v.cell, v.category, v.city
$$;

comment on function analytics.crimes_of_month(date) is
'Returns the rows of crimes_by_cell_month for the month that contains the given day. It warns of gaps in the data.';
grant execute on function analytics.crimes_of_month(date) to analyst;
