-- This is a function, not a query inside the view, because EXPLAIN ANALYZE of a filter on the stored times would reveal
-- when a coarsened or hidden crime happened.
create or replace function analytics.crimes_of_city(p_city text, p_month date)
returns table (occurred_at timestamptz, time_precision text, category text, geom geometry)
language sql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
set work_mem = '64MB'
rows 10000
as $$
select core.warn_of_gaps(c.walkable_bounds, p_city, m.first_day::date, (m.first_day + interval '1 month')::date)
from date_trunc('month', p_month::timestamp) as m (first_day) left join core.cities as c on c.name = p_city;

select p.*
from core.cities as c
cross join date_trunc('month', p_month::timestamp) as m (first_day)
cross join lateral core.public_crimes(c, null, m.first_day at time zone c.time_zone, (m.first_day + interval '1 month') at time zone c.time_zone) as p
where c.name = p_city
order by p.occurred_at, st_x(p.geom), st_y(p.geom), p.category collate "C", p.time_precision collate "C"
$$;

comment on function analytics.crimes_of_city(text, date) is
'Returns the rows of the view crimes for a city and the month that contains the given day. It warns of gaps in the data.';
grant execute on function analytics.crimes_of_city(text, date) to analyst;
