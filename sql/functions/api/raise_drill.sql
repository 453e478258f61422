create or replace function api.raise_drill(
    alert_id uuid default null,
    journey_id uuid default null,
    lon float8 default null,
    lat float8 default null,
    message text default null,
    raised_at timestamptz default null,
    left_out text[] default '{}',
    time_zone text default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.raise_drill(core.require_user(), alert_id, journey_id, lon, lat, message, raised_at, left_out, time_zone)
$$;

comment on function api.raise_drill(uuid, uuid, float8, float8, text, timestamptz, text[], text) is
'Raise an SOS for practice. It works like raise_sos, and every message says that it is a drill. You can do this three times a day (SR046).';
alter function api.raise_drill(uuid, uuid, float8, float8, text, timestamptz, text[], text) owner to saferoute_api;
grant execute on function api.raise_drill(uuid, uuid, float8, float8, text, timestamptz, text[], text) to authenticated;
