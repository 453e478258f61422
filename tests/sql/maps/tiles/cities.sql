-- New crimes in one city leave the tile URLs and the route engine's costs of another city alone.
select plan(6);

select tests.add_streets();
select tests.add_coverage('Gridton', 'police', tstzmultirange(tstzrange(now() - interval '1 year', now())));
insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values
('Far', 'UTC', 32731, st_makeenvelope(0.1, -0.2, 0.2, -0.1, 4326)),
('Beside Far', 'UTC', 32731, st_makeenvelope(1.1, -0.2, 1.2, -0.1, 4326));
select tests.add_coverage('Far', 'far police', tstzmultirange(tstzrange(now() - interval '1 year', now())));
select core.refresh_risk();
-- Backdate the last refresh, because now() is constant in this transaction.
update core.city_risk set refreshed_at = refreshed_at - interval '1 minute';

create temporary view urls as
select
    c.name,
    l.layer,
    tiles.description(l.layer, '', json_build_object('city', c.name))::json #>> '{tiles,0}' as url
from core.cities as c cross join core.tile_layers() as l;
create temporary table old_urls as select * from urls;
create temporary table old_networks as select * from core.network_versions;

insert into core.crime_data (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
values ('police', '1', now(), st_geohash(tests.town_point(100, 20), 5), 'exact', 'homicide', 'x', tests.town_point(100, 20));
select core.refresh_risk();

select set_eq(
    'select name, layer from (table urls except table old_urls) as changed',
    $$values ('Gridton', 'risk'), ('Gridton', 'incidents')$$,
    'only the layers that show the new crime get a new URL'
);
select set_eq(
    'select name from (table core.network_versions except table old_networks) as changed join core.cities using (city_id)',
    array['Gridton'],
    'the route engine keeps the other cities'
);

create function pg_temp.is_lasting(p_z integer, p_x integer, p_y integer) returns boolean
language sql as $$
select (tiles.answer('risk', p_z, p_x, p_y, json_object(regexp_split_to_array(split_part(url, '?', 2), '[=&]')))).is_lasting
from old_urls where name = 'Far' and layer = 'risk'
$$;
select ok(pg_temp.is_lasting(10, 512, 512), 'the other city''s tiles can still be cached forever');
select ok(not pg_temp.is_lasting(8, 128, 128), 'a tile that also shows its neighbour cannot');
select ok(not pg_temp.is_lasting(10, 1, 1), 'nor can a tile elsewhere');
select is(
    tiles.description('risk', '', '{"city": "Renamed"}'), tiles.description('risk', '', '{}'),
    'an unknown city gets the URL for all cities'
);
