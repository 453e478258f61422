create or replace function core.daylight_left(p_position geometry, p_at timestamptz) returns interval
language plpgsql stable strict parallel safe security invoker
as $$
declare
    -- At sunset the centre of the sun is this far below the horizon, because of its radius and of refraction.
    v_sunset constant float8 := -0.833;
    -- The sun never sinks by a degree in less time, so no step skips a night, not even a short one in the far north.
    v_step constant interval := '239 seconds';
    v_left interval := '0';
    v_degrees float8;
begin
    while v_left < interval '2 days' loop
        v_degrees := core.sun_altitude(st_x(p_position), st_y(p_position), p_at + v_left) - v_sunset;
        if v_degrees < 0.001 then
            return v_left;
        end if;
        v_left := v_left + v_degrees * v_step;
    end loop;
    return null;
end
$$;

comment on function core.daylight_left(geometry, timestamptz) is
'Returns the time until sunset at a position (EPSG:4326). It is zero at night, and null under the midnight sun.';
grant execute on function core.daylight_left(geometry, timestamptz) to saferoute_api, saferoute_tasks;
