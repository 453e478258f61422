create or replace function api.route_safety(
    route text, at timestamptz default now(), walking_speed_mps float8 default null
) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.route_safety(route_safety.route, coalesce(route_safety.at, now()), core.checked_speed(walking_speed_mps))
$$;

alter function api.route_safety(text, timestamptz, float8) owner to saferoute_api;
comment on function api.route_safety(text, timestamptz, float8) is
'Rate the safety of a route. `route` is a GeoJSON LineString, a Feature that contains one, or an encoded polyline of precision 5 or 6. score is 100 * (1 - risk), so higher is safer, and it is null if no crime source covers the route. After dark, isolated stretches lower the score. walking_speed_mps (0.3 to 2.5) decides whether the walk lasts until dark. The response also has isolated_m, isolated_stretches, covered_share and segments of 100 m.';
grant execute on function api.route_safety(text, timestamptz, float8) to web_anon, authenticated, integrator;
