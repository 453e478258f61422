create or replace function core.expand_metres(p_geom geometry, p_metres float8) returns geometry
language sql immutable parallel safe security invoker
as $$
select public.st_expand(
    p_geom,
    p_metres / (111000 * greatest(0.01, cos(radians(least(
        89, greatest(abs(public.st_ymin(p_geom)), abs(public.st_ymax(p_geom))) + p_metres / 111000))))),
    p_metres / 110500)
$$;

comment on function core.expand_metres(geometry, float8) is
'Returns the bounding box of p_geom (EPSG:4326), expanded by p_metres on each side. Except near the poles, it contains the geodesic buffer. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.expand_metres(geometry, float8) to saferoute_api, saferoute_live, saferoute_tasks;
