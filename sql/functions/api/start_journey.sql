create or replace function api.start_journey(
    journey_id uuid,
    from_lon float8,
    from_lat float8,
    to_lon float8 default null,
    to_lat float8 default null,
    started_at timestamptz default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.start_journey(core.require_user(), journey_id, from_lon, from_lat, to_lon, to_lat, started_at)
$$;

comment on function api.start_journey(uuid, float8, float8, float8, float8, timestamptz) is
'Start a journey. The app generates journey_id (UUIDv7). started_at defaults to now. Repeating the call returns the first result.';
alter function api.start_journey(uuid, float8, float8, float8, float8, timestamptz) owner to saferoute_api;
grant execute on function api.start_journey(uuid, float8, float8, float8, float8, timestamptz) to authenticated;
