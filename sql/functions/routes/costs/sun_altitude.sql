create or replace function core.sun_altitude(p_lon float8, p_lat float8, p_at timestamptz) returns float8
language plpgsql immutable strict parallel safe security invoker
as $$
declare
    v_days constant float8 := date_part('epoch', p_at - timestamptz '2000-01-01 12:00+00') / 86400;
    v_anomaly constant float8 := 357.529 + 0.98560028 * v_days;
    v_longitude constant float8 := 280.459 + 0.98564736 * v_days + 1.915 * sind(v_anomaly) + 0.020 * sind(2 * v_anomaly);
    v_tilt constant float8 := 23.439 - 0.00000036 * v_days;
    v_declination constant float8 := asind(sind(v_tilt) * sind(v_longitude));
    v_hour_angle constant float8 := 280.46062 + 360.98564737 * v_days + p_lon
    - atan2d(cosd(v_tilt) * sind(v_longitude), cosd(v_longitude));
begin
    return asind(least(1, greatest(-1, sind(p_lat) * sind(v_declination) + cosd(p_lat) * cosd(v_declination) * cosd(v_hour_angle))));
end
$$;

comment on function core.sun_altitude(float8, float8, timestamptz) is
'Returns the height of the centre of the sun above the horizon in degrees, without refraction, by the usual low-precision formula for its position. Sunset is right to about a minute.';
grant execute on function core.sun_altitude(float8, float8, timestamptz) to saferoute_api, saferoute_tasks;
