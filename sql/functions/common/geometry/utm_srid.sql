create or replace function core.utm_srid(p_position geometry) returns integer
language sql immutable strict parallel safe security invoker
as $$
select 32601 + least(59, floor((public.st_x(p_position) + 180) / 6))::integer
    + case when public.st_y(p_position) < 0 then 100 else 0 end
$$;

comment on function core.utm_srid(geometry) is
'Returns the EPSG code of the UTM zone of a position (EPSG:4326). Distances are measured in this zone if no city supplies one. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.utm_srid(geometry) to saferoute_tasks;
