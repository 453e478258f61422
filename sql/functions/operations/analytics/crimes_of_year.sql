create or replace function analytics.crimes_of_year(p_year integer)
returns table (city text, cell text, category text, crimes bigint, geom geometry)
language sql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
rows 1000
as $$
select core.warn_of_gaps(c.walkable_bounds, coalesce(c.name, 'any city'), y.first_day, make_date(p_year + 1, 1, 1))
from make_date(p_year, 1, 1) as y (first_day) left join core.cities as c on true;

with groups (city, cell, category, crimes) as (
    select p.city, st_geohash(p.geom, 6), p.category, count(*) from core.analysts_crimes as p
    where p.month between make_date(p_year, 1, 1) and make_date(p_year, 12, 1)
    group by 1, 2, 3
    union all
    select null, g.cell, g.category, g.public_crimes from core.crime_groups(null, make_date(p_year, 1, 1), 'year', 6) as g
)
select g.*, core.geohash_box(g.cell) from groups as g where g.crimes > 0 order by g.cell, g.category, g.city
$$;

comment on function analytics.crimes_of_year(integer) is
'Returns the rows of crimes_by_cell_year for one year. It warns of gaps in the data.';
grant execute on function analytics.crimes_of_year(integer) to analyst;
