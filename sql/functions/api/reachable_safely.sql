create or replace function api.reachable_safely(
    lon float8, lat float8, minutes float8 default 15, at timestamptz default now(),
    walking_speed_mps float8 default null,
    step_free boolean default false,
    keep_away json default null
) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.reachable_safely(
    core.position(reachable_safely.lon, reachable_safely.lat), coalesce(reachable_safely.minutes, 15),
    coalesce(reachable_safely.at, now()), core.checked_needs(walking_speed_mps, step_free, keep_away))
$$;

alter function api.reachable_safely(float8, float8, float8, timestamptz, float8, boolean, json) owner to saferoute_api;
comment on function api.reachable_safely(float8, float8, float8, timestamptz, float8, boolean, json) is
'Return the area that can be reached on foot without passing a high-risk stretch. The walk takes at most `minutes` (1 to 60), and high risk means 0.5 or more at that hour. The GeoJSON response has the area first, then a feature for each street in it, with its length in metres, its risk and how much of it is lit. Streets that no source covers have an unknown risk and count as passable. covered_share says how much of the area has a known risk. walking_speed_mps, step_free and keep_away work as in safe_routes.';
grant execute on function api.reachable_safely(
    float8, float8, float8, timestamptz, float8, boolean, json
) to web_anon, authenticated, integrator;
