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
'Find the shortest walk and up to two safer ones, as GeoJSON. Safer walks avoid reported crime at that hour, fast roads, '
'unmarked crossings, and isolated ways after dark. A longer walk is offered only if it has a real advantage over the '
'one before, so one walk may have several labels. The last walk is the most cautious.';
grant execute on function api.safe_routes(
    float8, float8, float8, float8, timestamptz, float8[], float8, json, text[], json, float8, boolean, json
)
to web_anon, authenticated, integrator, saferoute_tasks;
