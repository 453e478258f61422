create or replace function api.record_points(journey_id uuid, points json) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.record_points(core.require_user(), journey_id, points)
$$;

comment on function api.record_points(uuid, json) is
'Store up to 5,000 positions of a journey. Each has recorded_at, lon, lat and, if known, speed_mps, accuracy_m and battery_pct. The response has the fields accepted, duplicates and quarantined. `quarantined` gives the index and the reason for each position that could not be stored.';
alter function api.record_points(uuid, json) owner to saferoute_api;
grant execute on function api.record_points(uuid, json) to authenticated;
