-- Row-level security for trackers. A user sees only their own. The functions that serve /track can look up any tracker
-- by its key, but no app role can call them.
alter table core.trackers enable row level security;
drop policy if exists own_rows on core.trackers;
create policy own_rows on core.trackers to saferoute_api
using (user_id = (select core.current_user_id()));
drop policy if exists by_key on core.trackers;
create policy by_key on core.trackers to saferoute_ingest, saferoute_tasks using (true);

-- Let the ingest role read watches, because a tracker stops adding positions to a walk once its watch has ended.
drop policy if exists tracked on core.watches;
create policy tracked on core.watches for select to saferoute_ingest using (true);
grant select (journey_id, ended_at, door_m, building_m) on core.watches to saferoute_ingest;
