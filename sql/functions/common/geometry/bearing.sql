create or replace function core.bearing(p_from point, p_to point) returns float8
language sql immutable parallel safe security invoker
as $$
select atan2d((p_to[0] - p_from[0]) * cosd(p_from[1]), p_to[1] - p_from[1])
$$;

comment on function core.bearing(point, point) is
'Returns the direction from one longitude and latitude to a nearby one, in degrees clockwise from north: -180 to 180. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.bearing(point, point) to saferoute_api;
