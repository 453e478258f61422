create or replace function api.help_nearby(
    lon float8,
    lat float8,
    at timestamptz default now(),
    walking_speed_mps float8 default null,
    step_free boolean default false,
    keep_away json default null
) returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.help_nearby(
    core.position(help_nearby.lon, help_nearby.lat), coalesce(help_nearby.at, now()),
    core.checked_needs(walking_speed_mps, step_free, keep_away))
$$;

comment on function api.help_nearby(float8, float8, timestamptz, float8, boolean, json) is
'Return up to six places within 2 km where a walker can find help, each with the walk there: police, hospital, pharmacy, station, shop, bar or one of the city''s help points. Places that are still open on arrival come first. Places whose opening hours are not on the map follow with `status` unknown, but a much nearer help point goes ahead. Places that no walk reaches are in `places_without_walk`. The answer also has the local `emergency_number`. walking_speed_mps, step_free and keep_away work as in safe_routes. With step_free, each place has `wheelchair`, and those that a wheelchair cannot enter come last, with an `end_obstacle`.';
alter function api.help_nearby(float8, float8, timestamptz, float8, boolean, json) owner to saferoute_api;
grant execute on function api.help_nearby(
    float8, float8, timestamptz, float8, boolean, json
) to web_anon, authenticated, integrator;
