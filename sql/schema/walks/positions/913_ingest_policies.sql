-- These policies allow saferoute_ingest to access all rows. Group commit stores the points of many callers in one
-- transaction, so there is no single user to filter by. To limit the risk, the role has minimal privileges and runs
-- only the ingest functions, such as core.record_points_together.
drop policy if exists together on core.journeys;
create policy together on core.journeys to saferoute_ingest using (true);
grant select, update (points_from, points_until, cells) on core.journeys to saferoute_ingest;

drop policy if exists together on core.journey_points;
create policy together on core.journey_points to saferoute_ingest using (true);
grant select (journey_id, recorded_at, cell), insert on core.journey_points to saferoute_ingest;
