-- core.avoided_keys checks here whether a city has a street of some name.
create index if not exists road_edges_street_key on core.road_edges (
    core.street_key(core.street_name(coalesce(name, sidewalk_of), highway)), city_id
);
