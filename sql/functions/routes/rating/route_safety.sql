create or replace function core.route_safety(
    p_route text, p_at timestamptz, p_speed_mps float8 default null
) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_line constant geometry := core.read_route(p_route);
begin
    perform core.check_time(p_at);
    return core.line_safety(core.route_city(v_line), v_line, p_at, p_speed_mps);
end
$$;

comment on function core.route_safety(text, timestamptz, float8) is
'Builds the response of api.route_safety for a route given as GeoJSON or as an encoded polyline.';
grant execute on function core.route_safety(text, timestamptz, float8) to saferoute_api, saferoute_tasks;
