-- Like the tables of places, these have no foreign keys, and core.remove_places deletes a city's rows.
create table if not exists core.ways_in (
    city_id integer not null,
    is_shared boolean not null default false,
    street text,
    main_doors geometry,
    doors geometry,
    geom geometry (geometry, 4326) not null
);
comment on table core.ways_in is 'The entrances and the street of each building, address and place that has either. Walks find them by position, so a saved place needs no reference to them.';
comment on column core.ways_in.is_shared is 'Whether the building has several addresses, so that an entrance serves only the part near it.';
comment on column core.ways_in.street is 'The street of the address, spelled as in core.road_edges if it is there.';
comment on column core.ways_in.main_doors is 'The entrances of the best rank, EPSG:4326.';
comment on column core.ways_in.doors is 'All usable entrances, EPSG:4326.';
comment on column core.ways_in.geom is 'The outline of a building, or the position that the search gives for an address or a place.';
create index if not exists ways_in_city on core.ways_in (city_id);
create index if not exists ways_in_geom on core.ways_in using gist (geom);
grant select on core.ways_in to saferoute_api;

create table if not exists core.barriers (
    city_id integer not null,
    kind text not null,
    line_m geometry not null
);
comment on table core.barriers is 'The lines that a walker cannot cross between a position and a way, in short pieces.';
comment on column core.barriers.kind is 'fence (also a wall or a hedge), cliff, water or railway.';
comment on column core.barriers.line_m is 'The line in the UTM zone of the city.';
create index if not exists barriers_city on core.barriers (city_id);
create index if not exists barriers_line on core.barriers using gist (line_m);
grant select on core.barriers to saferoute_api, saferoute_tasks;

create table if not exists core.wheelchair_tags (
    city_id integer not null,
    subject text not null,
    access text not null,
    geom geometry (geometry, 4326) not null
);
comment on table core.wheelchair_tags is 'The doors, places and buildings of which the map says whether a wheelchair gets in.';
comment on column core.wheelchair_tags.subject is 'door, place or building.';
comment on column core.wheelchair_tags.access is 'yes, limited or no.';
comment on column core.wheelchair_tags.geom is 'The outline of a building, or the position of a door or a place.';
create index if not exists wheelchair_tags_geom on core.wheelchair_tags using gist (geom);
grant select on core.wheelchair_tags to saferoute_api;

do $$
begin
    if to_regtype('core.found_way_in') is null then
        create type core.found_way_in as (
            street text, doors geometry, building geometry, is_place boolean, is_shared boolean, all_doors geometry,
            surrounding geometry, near_wall geometry
        );
    end if;
end
$$;
comment on type core.found_way_in is 'How the place or building at a position is entered. See core.way_in.';
