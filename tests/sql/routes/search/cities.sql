-- Tests which map a walk uses when the maps of two imported cities overlap, for example because a city centre was
-- imported before the whole city.
select plan(12);

select tests.add_streets();
-- Imports Gridton's streets between x1 and x2 again, as a city with another name.
create function pg_temp.import_again(p_name text, p_x1 float8, p_x2 float8, p_box_x2 float8) returns void
language sql volatile
as $$
with city as (
    insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
    values (p_name, 'Europe/Madrid', 32629, st_envelope(st_collect(
        tests.town_point(p_x1, -300), tests.town_point(p_box_x2, 300))))
    returning *
),
edges as (
    insert into core.road_edges
    select city.city_id * 1000000000::bigint + e.edge_id % 1000000000, city.city_id, e.osm_way_id, e.source, e.target,
        e.highway, e.name, e.is_lit, e.walkable_direction, e.length_m, e.is_connected, e.geom, e.component
    from core.road_edges as e
    inner join core.cities as c on c.city_id = e.city_id and c.name = 'Gridton'
    inner join core.road_links as l on l.edge_id = e.edge_id
    cross join city
    where l.source_at[0] - 530000 between p_x1 and p_x2 and l.target_at[0] - 530000 between p_x1 and p_x2
    returning *
)
insert into core.road_links (
    edge_id, city_id, source, target, walkable_direction, length_m, all_density, street_density, bounds, source_at, target_at)
select e.edge_id, e.city_id, e.source, e.target, e.walkable_direction, e.length_m, 0, 0, l.bounds, l.source_at, l.target_at
from edges as e
inner join core.road_links as l on l.edge_id % 1000000000 = e.edge_id % 1000000000 and l.city_id <> e.city_id
inner join core.cities as c on c.city_id = l.city_id and c.name = 'Gridton'
$$;
create function pg_temp.walk(p_x1 float8, p_y1 float8, p_x2 float8, p_y2 float8) returns text
language sql stable
as $$
select concat_ws(' ', a ->> 'city', round((a #>> '{features,0,properties,length_m}')::numeric))
from tests.routes(p_x1, p_y1, p_x2, p_y2, '{0}') as a
$$;
create function pg_temp.town(p_x float8, p_y float8) returns text
language sql stable
as $$
select (core.city_at(tests.town_point(p_x, p_y))).name
$$;

-- The city "Centre" has High Street from 200 to 600 and the streets north of it.
select pg_temp.import_again('Centre', 200, 600, 600);
select is(pg_temp.walk(400, 0, 0, 0), 'Gridton 400', 'a walk from the centre to a suburb uses the larger map');
select is(pg_temp.walk(0, 0, 400, 0), 'Gridton 400', 'a walk from a suburb to the centre uses the larger map');
select is(pg_temp.walk(-400, 0, 600, 0), 'Gridton 1000', 'a walk between suburbs through the centre uses the larger map');
select is(pg_temp.walk(200, 0, 400, 0), 'Gridton 200', 'a walk at the border of the centre uses the larger map');
select is(pg_temp.town(-300, 0), 'Gridton', 'a position in a suburb belongs to the larger map');

-- The smaller map is used for walks that stay well inside it.
update core.cities
set walkable_bounds = st_envelope(st_collect(tests.town_point(-300, -1000), tests.town_point(1200, 1000)))
where name = 'Centre';
select is(pg_temp.walk(300, 0, 400, 0), 'Centre 100', 'a walk well inside the centre uses the smaller map');
select is(pg_temp.town(300, 0), 'Centre', 'a position well inside the centre belongs to the smaller map');
select is(pg_temp.town(-200, 0), 'Gridton', 'a position on a street of Gridton belongs to Gridton even inside the bounding box of Centre');
select is(pg_temp.walk(-200, 0, 0, 0), 'Gridton 200', 'a walk along a street of Gridton uses Gridton''s map even inside the bounding box of Centre');
delete from core.road_edges
where name = 'High Street' and city_id = (
    select city_id from core.cities
    where name = 'Centre'
);
select is(pg_temp.walk(300, 0, 400, 0), 'Gridton 100', 'if the smaller map lacks the street, the walk uses the larger map');

select tests.add_coverage('Gridton', 'here', '{[2019-01-01 UTC, 2020-01-01 UTC)}');
select is(pg_temp.town(300, 100), 'Gridton', 'a map with crime data is preferred to one without');

-- Shrink the bounds of the two maps so that they do not overlap.
delete from core.crime_coverage;
update core.cities set walkable_bounds = st_envelope(st_collect(tests.town_point(-400, -1000), tests.town_point(0, 1000)))
where name = 'Gridton';
update core.cities set walkable_bounds = st_envelope(st_collect(tests.town_point(350, -1000), tests.town_point(1200, 1000)))
where name = 'Centre';
select throws_like(
    $$select tests.routes(-390, 0, 600, 0)$$, '%No walk leads%', 'a walk from one map to another is refused'
);
