create or replace function core.outside_line(p_polyline text, p_duration_s float8, p_ours geometry) returns geometry
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_most_positions constant integer := 5000;
    v_reach_m constant float8 := 300;
    v_fastest_mps constant float8 := 3;
    v_line geometry;
    v_length_m float8;
begin
    -- Reject an overlong polyline before decoding it. An encoded position takes at most 14 characters.
    if length(p_polyline) > 14 * v_most_positions then
        return null;
    end if;
    v_line := core.decode_polyline(p_polyline, 6);
    v_length_m := st_length(v_line::geography);
    if st_npoints(v_line) <= v_most_positions and v_length_m > 0
        and st_dwithin(st_startpoint(v_line)::geography, st_startpoint(p_ours)::geography, v_reach_m)
        and st_dwithin(st_endpoint(v_line)::geography, st_endpoint(p_ours)::geography, v_reach_m)
        -- Reject a route that is too fast for a walker. OSRM ignores the requested profile, so a server that was set up
        -- for cars returns driving routes.
        and v_length_m <= v_fastest_mps * p_duration_s then
        return v_line;
    end if;
    return null;
exception
    when sqlstate 'SR010' or sqlstate 'SR016' then
        return null;
end
$$;

comment on function core.outside_line(text, float8, geometry) is
'Decode another routing engine''s walk from a polyline of precision 6 into a line (EPSG:4326). Returns null if it is not a valid line, does not begin and end within 300 m of our walk p_ours, or is too fast for a walker.';
grant execute on function core.outside_line(text, float8, geometry) to saferoute_tasks;
