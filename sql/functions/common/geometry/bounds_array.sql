create or replace function core.bounds_array(p_geom geometry) returns numeric[]
language sql immutable strict parallel safe security invoker
as $$
select array[
    round(st_xmin(p_geom)::numeric, 6), round(st_ymin(p_geom)::numeric, 6),
    round(st_xmax(p_geom)::numeric, 6), round(st_ymax(p_geom)::numeric, 6)
]
$$;

comment on function core.bounds_array(geometry) is
'Return the bounds of a geometry (EPSG:4326) as [west, south, east, north]. The function sets no search_path, so that it can be inlined.';
grant execute on function core.bounds_array(geometry) to saferoute_api;
