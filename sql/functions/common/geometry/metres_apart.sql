create or replace function core.metres_apart(p_from geometry, p_to geometry) returns float8
language sql immutable parallel safe security invoker
as $$
select 111195 * sqrt(
    (public.st_y(p_to) - public.st_y(p_from)) ^ 2
    + ((180 - abs(180 - abs(public.st_x(p_to) - public.st_x(p_from)))) * cos(radians(public.st_y(p_from)))) ^ 2
)
$$;

comment on function core.metres_apart(geometry, geometry) is
'Returns the distance in metres between two nearby points (EPSG:4326). It uses a flat-Earth approximation, because it runs for every incoming position and st_distancesphere takes several times as long. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.metres_apart(geometry, geometry)
to saferoute_api, saferoute_ingest, saferoute_live, saferoute_tasks;
