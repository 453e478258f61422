create or replace function analytics.crimes_in(area geometry, since timestamptz default '-infinity', until timestamptz default null)
returns table (city text, occurred_at timestamptz, time_precision text, category text, geom geometry)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
select c.name, p.*
from core.as_area(area, 'area') as a (geom)
cross join core.cities as c
cross join lateral core.public_crimes(c, a.geom, coalesce(since, '-infinity'), least(until, now() + interval '2 days')) as p
order by p.occurred_at, st_x(p.geom), st_y(p.geom), p.category collate "C", p.time_precision collate "C"
$$;

comment on function analytics.crimes_in(geometry, timestamptz, timestamptz) is
'Returns the rows of the view crimes that lie in a polygon, from `since` until just before `until`. It reads only the partitions of that time and place, through their spatial indexes.';
grant execute on function analytics.crimes_in(geometry, timestamptz, timestamptz) to analyst;
