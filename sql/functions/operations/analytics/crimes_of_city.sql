create or replace function analytics.crimes_of_city(p_city text, p_month date)
returns table (occurred_at timestamptz, time_precision text, category text, geom geometry)
language sql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
set work_mem = '64MB'
rows 10000
as $$
select core.warn_of_gaps(c.walkable_bounds, p_city, m.first_day::date, (m.first_day + interval '1 month')::date)
from date_trunc('month', p_month::timestamp) as m (first_day) left join core.cities as c on c.name = p_city;

select c.occurred_at, c.time_precision, c.category, c.geom
from core.analysts_crimes as c
where c.city = p_city and c.month = date_trunc('month', p_month::timestamp)::date
order by c.occurred_at, st_x(c.geom), st_y(c.geom), c.nth
$$;

comment on function analytics.crimes_of_city(text, date) is
'Returns the rows of the view crimes for a city and the month that contains the given day. It warns of gaps in the data.';
grant execute on function analytics.crimes_of_city(text, date) to analyst;
