create or replace function api.journey_track(journey_id uuid) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.journey_track(core.require_user(), journey_id)
$$;

comment on function api.journey_track(uuid) is
'Return the track of a journey as GeoJSON. It is a line with its length and times.';
alter function api.journey_track(uuid) owner to saferoute_api;
grant execute on function api.journey_track(uuid) to authenticated;
