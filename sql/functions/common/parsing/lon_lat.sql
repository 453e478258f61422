create or replace function core.lon_lat(p_x float8, p_y float8, p_srid integer) returns geometry
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_position geometry := st_setsrid(st_makepoint(p_x, p_y), p_srid);
begin
    if p_srid <> 4326 then
        v_position := st_transform(v_position, 4326);
    end if;
    -- The range test also rejects NaN, which PostgreSQL sorts above every number.
    if st_x(v_position) between -180 and 180 and st_y(v_position) between -90 and 90 then
        return v_position;
    end if;
    return null;
exception
    when internal_error then -- PostGIS raises this for a point outside the range of its projection.
        return null;
end
$$;

comment on function core.lon_lat(float8, float8, integer) is
'Converts coordinates in EPSG p_srid to a point in EPSG:4326. Returns null if the result is not on Earth.';
