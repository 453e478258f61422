create or replace function api.start_journey(
    journey_id uuid,
    from_lon float8,
    from_lat float8,
    to_lon float8 default null,
    to_lat float8 default null,
    started_at timestamptz default null,
    time_zone text default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.start_journey(core.require_user(), journey_id, from_lon, from_lat, to_lon, to_lat, started_at, time_zone)
$$;

comment on function api.start_journey(uuid, float8, float8, float8, float8, timestamptz, text) is
'Start a journey. The app generates journey_id (UUIDv7). started_at defaults to now. Without a position, start from 0,0. time_zone is the phone''s IANA time zone, which gives the local time and emergency number outside the imported cities; an unknown one is ignored. Repeating the call returns the first result.';
alter function api.start_journey(uuid, float8, float8, float8, float8, timestamptz, text) owner to saferoute_api;
grant execute on function api.start_journey(uuid, float8, float8, float8, float8, timestamptz, text) to authenticated;
