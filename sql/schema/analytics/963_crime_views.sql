create or replace view analytics.crimes_by_cell_month as
select
    m.month,
    c.city,
    c.cell,
    c.category,
    c.crimes,
    c.geom::geometry (polygon, 4326) as geom,
    format('%s %s %s', m.month, c.cell, c.category) as id
from analytics.crime_months() as m (month)
cross join lateral analytics.crimes_of_month(m.month) as c;
comment on view analytics.crimes_by_cell_month is 'Police-reported crimes by place, month and category. Counts are exact, except for crimes that the operator has marked as hidden in core.crime_precision. Those are counted only in groups of at least k crimes, where k is analytics.smallest_group(). A filter on month reads only the partitions of those months. All other filters are applied after those months have been read.';
comment on column analytics.crimes_by_cell_month.month is 'First day of the month, in the time zone of the source''s city.';
comment on column analytics.crimes_by_cell_month.city is 'The imported city whose streets reach into the cell, or the smallest if there are several; null if there is none.';
comment on column analytics.crimes_by_cell_month.cell is 'Geohash of five characters: 4.9 km from north to south, and less than that from west to east away from the equator.';
comment on column analytics.crimes_by_cell_month.category is 'One of core.crime_categories, the same for all publishers.';
comment on column analytics.crimes_by_cell_month.crimes is 'The number of crimes reported by all police forces together.';
comment on column analytics.crimes_by_cell_month.geom is 'The cell as a rectangle, EPSG:4326.';
comment on column analytics.crimes_by_cell_month.id is 'A unique key made of month, cell and category.';
grant select on analytics.crimes_by_cell_month to analyst;

create or replace view analytics.crimes_by_cell_year as
select
    format('%s %s %s', y.year, c.cell, c.category) as id,
    y.year,
    c.city,
    c.cell,
    c.category,
    c.crimes,
    c.geom::geometry (polygon, 4326) as geom
from (select distinct extract(year from m.month)::integer as year from analytics.crime_months() as m (month)) as y
cross join lateral analytics.crimes_of_year(y.year) as c;
comment on view analytics.crimes_by_cell_year is 'Police-reported crimes by small cell, year and category. Each crime is counted at the position that crimes_near shows for it, which may be coarsened. Crimes marked as hidden in core.crime_precision are omitted. analytics.sources shows which months have data. A filter on year reads only the partitions of those years.';
comment on column analytics.crimes_by_cell_year.id is 'A unique key made of year, cell and category.';
comment on column analytics.crimes_by_cell_year.year is 'The year, in the time zone of the source''s city.';
comment on column analytics.crimes_by_cell_year.city is 'The imported city whose streets reach into the cell, or the smallest if there are several; null if there is none.';
comment on column analytics.crimes_by_cell_year.cell is 'Geohash of six characters: 610 m from north to south, up to 1.2 km from west to east.';
comment on column analytics.crimes_by_cell_year.category is 'One of core.crime_categories, the same for all publishers.';
comment on column analytics.crimes_by_cell_year.crimes is 'The number of crimes reported by all police forces together.';
comment on column analytics.crimes_by_cell_year.geom is 'The cell as a rectangle, EPSG:4326.';
grant select on analytics.crimes_by_cell_year to analyst;
