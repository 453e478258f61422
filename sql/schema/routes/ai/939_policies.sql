-- Row-level security for analyses. A user sees their own. Workers see all of them, to find the most requested places.
alter table core.route_analyses enable row level security;
drop policy if exists own_rows on core.route_analyses;
create policy own_rows on core.route_analyses to saferoute_api
using (user_id = (select core.current_user_id()));
drop policy if exists every_row on core.route_analyses;
create policy every_row on core.route_analyses to saferoute_tasks using (true);
