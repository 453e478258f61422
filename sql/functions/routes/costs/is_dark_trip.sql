create or replace function core.is_dark_trip(p_stops geometry[], p_at timestamptz, p_speed_mps float8) returns boolean
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- Estimate the walk's length as 1.3 times the straight line, because street routes are about 30 % longer.
    return core.is_dark(p_stops[1], p_at) or core.is_dark(
        p_stops[1], p_at, core.usual_metres(1.3 * st_length(st_makeline(p_stops)::geography, false), p_speed_mps));
end
$$;

comment on function core.is_dark_trip(geometry[], timestamptz, float8) is
'Returns whether a walk through these stops (EPSG:4326) is expected to be partly after dark, before its length is known.';
grant execute on function core.is_dark_trip(geometry[], timestamptz, float8) to saferoute_api;
