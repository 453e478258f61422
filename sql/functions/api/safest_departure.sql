create or replace function api.safest_departure(
    from_lon float8,
    from_lat float8,
    to_lon float8,
    to_lat float8,
    depart_at timestamptz default now(),
    hours integer default 6,
    max_detour float8 default null,
    walking_speed_mps float8 default null,
    step_free boolean default false,
    keep_away json default null
) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.safest_departure(core.checked_route_request(
    core.position(safest_departure.from_lon, safest_departure.from_lat),
    core.position(safest_departure.to_lon, safest_departure.to_lat),
    null, safest_departure.depart_at, null, safest_departure.max_detour, null,
    core.checked_needs(walking_speed_mps, step_free, keep_away)), safest_departure.hours)
$$;

alter function api.safest_departure(
    float8, float8, float8, float8, timestamptz, integer, float8, float8, boolean, json
) owner to saferoute_api;
comment on function api.safest_departure(
    float8, float8, float8, float8, timestamptz, integer, float8, float8, boolean, json
) is
'Find the safest time to leave. It compares the safest walk at depart_at with the safest walk at each of the following full hours. `hours` (1 to 12) is how many hours to try. max_detour limits the length, as in safe_routes. In the response, departures lists every time that was compared, and best is the one with the least exposure (length weighted by risk). best is null if no crime source covers the walk, or if the city''s risk map has failed its test. walking_speed_mps, step_free and keep_away work as in safe_routes.';
grant execute on function api.safest_departure(
    float8, float8, float8, float8, timestamptz, integer, float8, float8, boolean, json
)
to web_anon, authenticated, integrator;
