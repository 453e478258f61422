create or replace function core.as_area(p_shape geometry, p_name text) returns geometry
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_area constant geometry := st_collectionextract(st_makevalid(
        case st_srid(p_shape) when 0 then st_setsrid(p_shape, 4326) else st_transform(p_shape, 4326) end
    ), 3);
begin
    if v_area is null or st_isempty(v_area) then
        raise exception using errcode = 'invalid_parameter_value', message = format('The %s is null, empty or no polygon', p_name),
            hint = 'Check its name, or widen a street or point: st_buffer(geom::geography, 100)::geometry';
    elsif not exists (select from core.cities as c where core.public_reach(c) && v_area) then
        raise exception using errcode = 'invalid_parameter_value', message = format('The %s lies in no imported city', p_name),
            hint = 'Check its SRID, and that longitude comes before latitude.';
    elsif not (select st_covers(st_union(core.public_reach(c)), v_area) from core.cities as c where core.public_reach(c) && v_area) then
        raise warning 'A part of the % lies more than 5 km from the imported streets, and its crimes are left out', p_name;
    end if;
    return v_area;
end
$$;

comment on function core.as_area(geometry, text) is
'Returns an analyst''s polygon as a valid one in EPSG:4326. Raises an error that calls it p_name if it is no polygon or lies in no city.';
