create table if not exists core.areas (
    area_id integer generated always as identity primary key,
    city_id integer not null references core.cities on delete cascade,
    layer text not null check (layer <> ''),
    name text not null check (name <> ''),
    geom geometry (multipolygon, 4326) not null,
    unique (city_id, layer, name)
);
comment on table core.areas is 'Wards, districts and other areas that an operator has imported for analysts.';
comment on column core.areas.layer is 'The name of the set to which the area belongs, such as wards. An import replaces a whole layer.';
create index if not exists areas_geom on core.areas using gist (geom);
