create or replace trigger _100_remove_streets
after delete on core.cities
referencing old table as removed
for each statement execute function core.tg_cities__remove_streets();
create or replace trigger _100_remove_links
after delete on core.road_edges
referencing old table as removed
for each statement execute function core.tg_road_edges__remove_links();
create or replace trigger _200_add_to_junctions
after insert on core.road_edges
referencing new table as added
for each statement execute function core.tg_road_edges__add_to_junctions();
create or replace trigger _200_remove_from_junctions
after delete on core.road_edges
referencing old table as removed
for each statement execute function core.tg_road_edges__remove_from_junctions();
