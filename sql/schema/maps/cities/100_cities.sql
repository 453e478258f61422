create table if not exists core.cities (
    city_id integer generated always as identity primary key,
    name text not null unique check (name <> ''),
    time_zone text not null,
    utm_srid integer not null check (utm_srid between 32601 and 32760),
    walkable_bounds geometry (polygon, 4326) not null,
    osm_digest text,
    imported_at timestamptz not null default now(),
    display_name text,
    country text,
    emergency_number text,
    has_traffic_tags boolean,
    reader_version smallint,
    layers_changed_at timestamptz
);
comment on table core.cities is 'Imported cities.';
comment on column core.cities.time_zone is 'IANA time zone name. Hours of the day, and crime times without a zone, are interpreted in it.';
comment on column core.cities.has_traffic_tags is 'Whether any walkable street of the map has a speed limit or a tag for sidewalks; null if an earlier release imported it.';
comment on column core.cities.reader_version is 'The version of the import rules with which the map was read; null if release 1.0.0 or an earlier one imported it.';
comment on column core.cities.layers_changed_at is 'When core.apply_layers last ran; null if the city has never had a layer.';
comment on column core.cities.utm_srid is 'EPSG code of the UTM zone of the city''s centre, in which distances are measured.';
comment on column core.cities.walkable_bounds is 'Bounding box of the walkable ways, EPSG:4326.';
comment on column core.cities.osm_digest is 'SHA-256 of the imported OSM file together with the import rules. Importing the same file again changes nothing, unless a newer release of Safe Route has different import rules.';
comment on column core.cities.display_name is 'The name shown to users. If it is null, core.city_facts derives it from name.';
comment on column core.cities.country is 'ISO 3166-1 alpha-2 code. If it is null, core.city_facts derives it from time_zone.';
comment on column core.cities.emergency_number is 'Set by an operator to override the number in core.countries.';
create index if not exists cities_walkable_bounds on core.cities using gist (walkable_bounds);
grant select on core.cities to saferoute_api;
