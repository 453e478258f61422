create or replace view analytics.crimes_by_cell_month as
select
    g.month,
    g.city,
    g.cell,
    g.category,
    sum(g.crimes)::bigint as crimes,
    st_setsrid(st_geomfromgeohash(g.cell), 4326)::geometry (polygon, 4326) as geom,
    concat_ws(' ', g.month, g.cell, g.category, (
        select nullif(count(*), 0) + 1 from analytics.city_reaches() as r
        where coalesce(r.city < g.city, true) and r.reach && st_setsrid(st_geomfromgeohash(g.cell), 4326)
    )) as id
from (
    select
        n.month,
        n.city,
        n.cell,
        n.category,
        n.crimes
    from core.monthly_crimes as n
    where n.category is not null
    union all
    -- This branch has no rows. It only warns.
    select
        m.month,
        c.name as city,
        null as cell,
        null as category,
        null as crimes
    from core.cities as c
    cross join lateral analytics.city_months(c.name) as m
    where
        analytics.check_month(m.may_have_crimes) and not analytics.check_coverage(
            c.name, m.month, (m.month + interval '1 month')::date - m.month, m.covered_days, m.covered_share
        )
) as g
group by g.month, g.city, g.cell, g.category;
comment on view analytics.crimes_by_cell_month is 'Police-reported crimes by place, month and category. A city''s total is that of the view crimes, plus the hidden crimes that form groups of at least k, where k is analytics.smallest_group(). Smaller groups are withheld for anonymity, and a group counts whole for the city of its cell. A place or time without data has no rows, and brings a warning. A filter on city or month reads only those crimes.';
comment on column analytics.crimes_by_cell_month.month is 'First day of the month, in the city''s time zone.';
comment on column analytics.crimes_by_cell_month.city is 'The city of the crimes, as in the view crimes; null if they lie in none. A cell on a border has a row for each side.';
comment on column analytics.crimes_by_cell_month.cell is 'Geohash of five characters: 4.9 km from north to south, and less than that from west to east away from the equator.';
comment on column analytics.crimes_by_cell_month.category is 'The kind of crime, named alike for all publishers.';
comment on column analytics.crimes_by_cell_month.crimes is 'The number of crimes reported by all police forces together.';
comment on column analytics.crimes_by_cell_month.geom is 'The cell as a rectangle, EPSG:4326.';
comment on column analytics.crimes_by_cell_month.id is 'A unique key made of month, cell and category, with a number for a further city.';
grant select on analytics.crimes_by_cell_month to analyst;

create or replace view analytics.crimes_by_cell_year as
select
    concat_ws(' ', y.year, c.cell, c.category, nullif(c.nth, 1)) as id,
    y.year,
    c.city,
    c.cell,
    c.category,
    c.crimes,
    c.geom::geometry (polygon, 4326) as geom
from (select distinct extract(year from m.month)::integer as year from core.queried_months as m) as y
cross join
    lateral (
        select
            g.*,
            row_number() over (partition by g.cell, g.category order by g.city) as nth
        from analytics.crimes_of_year(y.year) as g
    ) as c;
comment on view analytics.crimes_by_cell_year is 'Police-reported crimes by small cell, year and category. Each crime is counted at the position that crimes_near shows for it, which may be coarsened. A city''s total equals that of the view crimes, because both withhold hidden crimes for anonymity. A place or time without data has no rows, and brings a warning. A filter on year reads only the partitions of those years.';
comment on column analytics.crimes_by_cell_year.id is 'A unique key made of year, cell and category, with a number for a further city.';
comment on column analytics.crimes_by_cell_year.year is 'The year, in the city''s time zone.';
comment on column analytics.crimes_by_cell_year.city is 'The city of the crimes, as in the view crimes; null if they lie in none. A cell on a border has a row for each side.';
comment on column analytics.crimes_by_cell_year.cell is 'Geohash of six characters: 610 m from north to south, up to 1.2 km from west to east.';
comment on column analytics.crimes_by_cell_year.category is 'The kind of crime, named alike for all publishers.';
comment on column analytics.crimes_by_cell_year.crimes is 'The number of crimes reported by all police forces together.';
comment on column analytics.crimes_by_cell_year.geom is 'The cell as a rectangle, EPSG:4326.';
grant select on analytics.crimes_by_cell_year to analyst;
