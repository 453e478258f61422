create or replace function core.place_in(p_text text, p_srid integer, p_is_degrees boolean, p_near geometry) returns geometry
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_text text := translate(p_text, E'\u00a0\u202f\t\r\n', '     ');
    v_parts text [];
    v_first float8;
    v_second float8;
    v_as_lat_lon geometry;
    v_as_lon_lat geometry;
begin
    -- First try named coordinates, such as {'longitude': '-118.25', 'latitude': '34.05'}.
    v_parts := array[substring(v_text from '(?i)\mlon(?:gitude)?\M[^\d-]+([-\d.]+)'), substring(v_text from '(?i)\mlat(?:itude)?\M[^\d-]+([-\d.]+)')];
    if array_position(v_parts, null) is null then
        return core.lon_lat(core.coordinate(v_parts[1], p_is_degrees), core.coordinate(v_parts[2], p_is_degrees), p_srid);
    end if;

    -- A MultiPoint of one point has a second pair of brackets. One of several points keeps them, and is not read.
    v_text := regexp_replace(v_text, '([[(]) *[[(]([^][()]*)[])] *([])])', '\1\2\3');
    -- Take the coordinates of GeoJSON, or drop the address that may precede the last pair of brackets.
    v_text := btrim(coalesce(
        substring(v_text from '(?i)\mcoordinates["'']? *: *\[([^][]*)\]'),
        substring(v_text from '[[(]([^][()]*)[])][\s}]*$'),
        v_text
    ));
    v_parts := case
        when strpos(v_text, ';') > 0 then string_to_array(v_text, ';')
        when strpos(v_text, ', ') > 0 then string_to_array(v_text, ', ')
        when v_text ~ '^[^,]*,[^,]*$' then string_to_array(v_text, ',')
        when v_text ~ '^[^,]*,[^,]*,[^,]*,[^,]*$' and v_text !~ ' '
            then array[regexp_replace(v_text, '^([^,]*,[^,]*),.*$', '\1'), regexp_replace(v_text, '^[^,]*,[^,]*,', '')]
        else regexp_split_to_array(v_text, ' +')
    end;
    v_first := core.coordinate(btrim(v_parts[1]), p_is_degrees);
    v_second := core.coordinate(btrim(v_parts[2]), p_is_degrees);
    v_as_lon_lat := core.lon_lat(v_first, v_second, p_srid);
    if p_text ~* '\m(multi)?point|\mcoordinates\M' or v_parts[1] ~* '[ew]' then
        return v_as_lon_lat;
    end if;
    v_as_lat_lon := core.lon_lat(v_second, v_first, p_srid);
    return case
        when cardinality(v_parts) <> 2 then null
        when v_as_lon_lat is null or v_as_lat_lon <-> p_near <= v_as_lon_lat <-> p_near then v_as_lat_lon
        else v_as_lon_lat
    end;
end
$$;

comment on function core.place_in(text, integer, boolean, geometry) is
'Parses a text that holds both coordinates: (51.5, -0.1), POINT (-0.1 51.5) or 51.5;-0.1, optionally after an address, or GeoJSON. A MultiPoint must have one point. If the format does not fix the order, the order nearer to p_near is used. Returns null if there are not two numbers.';
