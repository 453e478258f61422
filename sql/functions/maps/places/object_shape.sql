create or replace function core.object_shape(p_geom geometry, p_is_area boolean) returns geometry
language sql immutable parallel safe security invoker
as $$
select public.st_setsrid(case
    when p_is_area and public.st_geometrytype(p_geom) = 'ST_LineString' and public.st_npoints(p_geom) > 3 then public.st_makepolygon(p_geom)
    else p_geom
end, 4326)
$$;

comment on function core.object_shape(geometry, boolean) is
'Returns the geometry of a core.map_object in EPSG:4326, as a polygon if it is an area. The function sets no search_path, so that PostgreSQL can inline it.';
