create or replace function core.bands_along(p_line geometry, p_reach_m float8)
returns table (band integer, west float8, east float8, south float8, north float8, piece geometry)
language plpgsql immutable strict parallel safe security invoker rows 3
set search_path = core, public, pg_temp
as $$
begin
    south := st_ymin(p_line) - p_reach_m;
    north := st_ymax(p_line) + p_reach_m;
    for v_band in floor(south / core.band_metres())..floor(north / core.band_metres()) loop
        band := v_band;
        piece := st_clipbybox2d(p_line, st_makebox2d(
            st_point(-1e8, band * core.band_metres() - p_reach_m), st_point(1e8, (band + 1) * core.band_metres() + p_reach_m)));
        west := st_xmin(piece) - p_reach_m;
        east := st_xmax(piece) + p_reach_m;
        return next;
    end loop;
end
$$;

comment on function core.bands_along(geometry, float8) is
'Returns the east-west strips (bands, see core.band_metres) of core.recent_crimes that lie within p_reach_m of a line or point, given in metres of a UTM zone. Each row has the coordinate bounds within which to search the strip for crimes, and the part of the line that is within p_reach_m of the strip.';
grant execute on function core.bands_along(geometry, float8) to saferoute_api;
