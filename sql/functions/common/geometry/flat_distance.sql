create or replace function core.flat_distance(p_lon float8, p_lat float8, p_other_lon float8, p_other_lat float8) returns float8
language sql immutable parallel safe security invoker
as $$
select 111195 * sqrt(((p_lon - p_other_lon) * cos(radians(p_lat))) ^ 2 + (p_lat - p_other_lat) ^ 2)
$$;

comment on function core.flat_distance(float8, float8, float8, float8) is
'Returns the distance in metres like core.metres_apart, but from plain coordinates, because a search ranks hundreds of entries that have no geometry. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.flat_distance(float8, float8, float8, float8) to saferoute_api;
