-- Row-level security is a second line of defence: even if a function forgets to filter by user, saferoute_api cannot
-- see other users' rows. FORCE ROW LEVEL SECURITY is not used, because it would make pg_dump fail for the tables'
-- owner, and so no partition could be archived.
alter table core.journeys enable row level security;
drop policy if exists own_rows on core.journeys;
create policy own_rows on core.journeys to saferoute_api
using (user_id = (select core.current_user_id()));

alter table core.journey_points enable row level security;
drop policy if exists own_rows on core.journey_points;
create policy own_rows on core.journey_points to saferoute_api
using (user_id = (select core.current_user_id()));

alter table core.point_quarantine enable row level security;
drop policy if exists own_rows on core.point_quarantine;
create policy own_rows on core.point_quarantine to saferoute_api
using (user_id = (select core.current_user_id()));
