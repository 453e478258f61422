create or replace trigger _300_add_to_overview
after insert on core.road_edges
referencing new table as changed
for each statement execute function core.tg_road_edges__keep_overview();
create or replace trigger _300_remove_from_overview
after delete on core.road_edges
referencing old table as changed
for each statement execute function core.tg_road_edges__keep_overview();
