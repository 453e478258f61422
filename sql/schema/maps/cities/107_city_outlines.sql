create table if not exists core.city_outlines (
    city_id integer primary key references core.cities on delete cascade,
    outline geometry (multipolygon, 4326) not null
);
comment on table core.city_outlines is 'The border of each city that was added by its name, as the geocoder gave it. It limits the coverage of the city''s own police (see core.jurisdiction).';
