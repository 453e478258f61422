-- migration: data no-transaction

drop index concurrently if exists core.road_links_winding;
create index concurrently if not exists road_links_winding on core.road_links using gist (bounds)
where length_m >= (source_at <-> target_at) + 1;
