create or replace view analytics.crimes_by_cell_month as
select
    m.month,
    c.city,
    c.cell,
    c.category,
    c.crimes,
    c.geom::geometry (polygon, 4326) as geom,
    concat_ws(' ', m.month, c.cell, c.category, nullif(c.nth, 1)) as id
from core.queried_months as m
cross join
    lateral (
        select
            g.*,
            row_number() over (partition by g.cell, g.category order by g.city) as nth
        from analytics.crimes_of_month(m.month) as g
    ) as c;
comment on view analytics.crimes_by_cell_month is 'Police-reported crimes by place, month and category. A city''s total is that of the view crimes, plus the hidden crimes (core.crime_precision) that form groups of at least k, where k is analytics.smallest_group(). Smaller groups are withheld for anonymity, and a group counts whole for the city of its cell. A place or time without data has no rows, and brings a warning. A filter on month reads only the partitions of those months. All other filters are applied after those months have been read.';
comment on column analytics.crimes_by_cell_month.month is 'First day of the month, in the city''s time zone.';
comment on column analytics.crimes_by_cell_month.city is 'The city of the crimes, as in the view crimes; null if they lie in none. A cell on a border has a row for each side.';
comment on column analytics.crimes_by_cell_month.cell is 'Geohash of five characters: 4.9 km from north to south, and less than that from west to east away from the equator.';
comment on column analytics.crimes_by_cell_month.category is 'One of core.crime_categories, the same for all publishers.';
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
comment on view analytics.crimes_by_cell_year is 'Police-reported crimes by small cell, year and category. Each crime is counted at the position that crimes_near shows for it, which may be coarsened. A city''s total equals that of the view crimes, because both withhold hidden crimes (core.crime_precision) for anonymity. A place or time without data has no rows, and brings a warning. A filter on year reads only the partitions of those years.';
comment on column analytics.crimes_by_cell_year.id is 'A unique key made of year, cell and category, with a number for a further city.';
comment on column analytics.crimes_by_cell_year.year is 'The year, in the city''s time zone.';
comment on column analytics.crimes_by_cell_year.city is 'The city of the crimes, as in the view crimes; null if they lie in none. A cell on a border has a row for each side.';
comment on column analytics.crimes_by_cell_year.cell is 'Geohash of six characters: 610 m from north to south, up to 1.2 km from west to east.';
comment on column analytics.crimes_by_cell_year.category is 'One of core.crime_categories, the same for all publishers.';
comment on column analytics.crimes_by_cell_year.crimes is 'The number of crimes reported by all police forces together.';
comment on column analytics.crimes_by_cell_year.geom is 'The cell as a rectangle, EPSG:4326.';
grant select on analytics.crimes_by_cell_year to analyst;
