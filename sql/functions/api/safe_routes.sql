create or replace function api.safe_routes(
    from_lon float8,
    from_lat float8,
    to_lon float8,
    to_lat float8,
    depart_at timestamptz default now(),
    aversions float8[] default null,
    max_detour float8 default null,
    via json default null,
    avoid text[] default null,
    guidance json default null,
    walking_speed_mps float8 default null,
    step_free boolean default false,
    keep_away json default null
) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.safe_routes(core.checked_route_request(
    core.position(safe_routes.from_lon, safe_routes.from_lat), core.position(safe_routes.to_lon, safe_routes.to_lat),
    safe_routes.via, safe_routes.depart_at, safe_routes.aversions, safe_routes.max_detour, safe_routes.avoid,
    core.checked_needs(walking_speed_mps, step_free, keep_away)), safe_routes.guidance)
$$;

alter function api.safe_routes(
    float8, float8, float8, float8, timestamptz, float8[], float8, json, text[], json, float8, boolean, json
) owner to saferoute_api;
comment on function api.safe_routes(
    float8, float8, float8, float8, timestamptz, float8[], float8, json, text[], json, float8, boolean, json
) is
'Return the shortest walk, the safest walk and one in between, as GeoJSON. A street costs length * (1 + aversion * risk at depart_at), where aversion is the weight given to risk. Fast roads and unmarked crossings of main roads cost more, and so do isolated ways after dark. No walk is more than 50 % longer than the shortest, unless max_detour sets another limit. If a walk beyond that limit would halve the exposure (length weighted by risk), much_safer_walk describes it. A walk has more exposure than the shortest only if it avoids a greater danger of another kind, and its warning then names both. If you pass your own list of aversions, the best walk for each value is returned, however long it is. Walks pass through the places in via, [[lon, lat], ...], and use none of the streets named in avoid. In avoid, "unlit streets" means all streets that the map marks as not lit. Each walk has length_m, duration_s, exposure, risk (0 to 1), its differences from the shortest walk, a warning, fast_road_m, unmarked_crossings, isolated_m, isolated_stretches and covered_share (the share of the walk that crime data covers). If covered_share is below 0.8, or the city''s risk predicts no better than chance, no walk is labelled safest. Without any crime data, a walk labelled cautious is offered after dark, or if the shortest walk meets traffic. With guidance, which is true or an object of options such as language, each walk also has turn-by-turn guidance in OSRM''s format. walking_speed_mps (0.3 to 2.5, by default 1.33) sets the durations, and with them which ways are still open. With step_free, walks use no steps, stiles, escalators, raised kerbs or unfit ways, and step_free_unknown_m says how much the map does not know. keep_away lists up to 10 circles, each with lon, lat and radius_m (10 to 1000). A walk enters one only if it begins, stops or ends there, and then says so. The circles are neither stored nor logged, so send them with every search.';
grant execute on function api.safe_routes(
    float8, float8, float8, float8, timestamptz, float8[], float8, json, text[], json, float8, boolean, json
)
to web_anon, authenticated, integrator, saferoute_tasks;
