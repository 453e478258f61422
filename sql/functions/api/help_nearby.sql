create or replace function api.help_nearby(lon float8, lat float8, at timestamptz default now()) returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.help_nearby(core.position(help_nearby.lon, help_nearby.lat), coalesce(help_nearby.at, now()))
$$;

comment on function api.help_nearby(float8, float8, timestamptz) is
'Return up to six places within 2 km where a walker can find help, each with the walk there: police, hospital, pharmacy, station, shop or bar. Places that are still open on arrival come first. Places whose opening hours are not on the map follow with `status` unknown. The answer also has the local `emergency_number`.';
alter function api.help_nearby(float8, float8, timestamptz) owner to saferoute_api;
grant execute on function api.help_nearby(float8, float8, timestamptz) to web_anon, authenticated, integrator;
