create or replace function core.latitude_bands(p_area geometry, p_degrees float8)
returns table (band geometry, north float8)
language plpgsql immutable strict parallel safe security invoker rows 3
set search_path = core, public, pg_temp
as $$
declare
    v_south float8 := st_ymin(p_area);
begin
    while v_south <= st_ymax(p_area) loop
        north := v_south + p_degrees;
        band := st_clipbybox2d(p_area, st_makebox2d(st_point(-180, v_south), st_point(180, north)));
        return next;
        v_south := north;
    end loop;
end
$$;

comment on function core.latitude_bands(geometry, float8) is
'An area (EPSG:4326) cut into bands of so many degrees of latitude. A point on the northern edge of a band is in the next one too.';
revoke all on function core.latitude_bands(geometry, float8) from public;
grant execute on function core.latitude_bands(geometry, float8) to saferoute_api;
