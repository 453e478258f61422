-- migration: data no-transaction
-- PostGIS shows the extent of a GiST index to every role, but not that of an SP-GiST index.

drop index concurrently if exists core.incident_reports_place;
create index concurrently if not exists incident_reports_place on core.incident_reports using spgist (geom);
drop index concurrently if exists core.incident_reports_geom;
