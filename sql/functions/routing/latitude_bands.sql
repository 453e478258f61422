create or replace function core.latitude_bands(p_line geometry, p_reach_m float8)
returns table (band float8, west float8, east float8, south float8, north float8, lon_m float8, lat_m float8, line_m geometry)
language plpgsql immutable strict parallel safe security invoker rows 3
set search_path = core, public, pg_temp
as $$
declare
    v_in_a_degree constant float8 := 1000;
    v_latitude constant float8 := radians((st_ymin(p_line) + st_ymax(p_line)) / 2);
    -- Without the corners that move it by less than 0.25 m: each is compared with every crime.
    v_line constant geometry := st_simplify(p_line, 0.000002, true);
    v_piece geometry;
begin
    -- The lengths of a degree on the ellipsoid of WGS 84.
    lon_m := 111412.84 * cos(v_latitude) - 93.5 * cos(3 * v_latitude);
    lat_m := 111132.92 - 559.82 * cos(2 * v_latitude);
    south := st_ymin(p_line) - p_reach_m / lat_m;
    north := st_ymax(p_line) + p_reach_m / lat_m;
    band := floor(south * v_in_a_degree);
    while band <= north * v_in_a_degree loop
        v_piece := st_clipbybox2d(v_line, st_makebox2d(
            st_point(-360, band / v_in_a_degree - p_reach_m / lat_m),
            st_point(360, (band + 1) / v_in_a_degree + p_reach_m / lat_m)));
        west := st_xmin(v_piece) - p_reach_m / lon_m;
        east := st_xmax(v_piece) + p_reach_m / lon_m;
        line_m := st_setsrid(st_scale(v_piece, st_point(lon_m, lat_m)), 0);
        return next;
        band := band + 1;
    end loop;
end
$$;

comment on function core.latitude_bands(geometry, float8) is
'The bands of the index crime_data_band that are within reach of a line or point (EPSG:4326): between which degrees, the metres of a degree there, and the part of the line that reaches the band, in these metres.';
revoke all on function core.latitude_bands(geometry, float8) from public;
grant execute on function core.latitude_bands(geometry, float8) to saferoute_api;
