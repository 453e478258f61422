create or replace function core.bend(p_from point, p_to point, p_narrow float8) returns float8
language sql immutable parallel safe security invoker
as $$
select degrees(atan2(
    (p_from[1] * p_to[0] - p_from[0] * p_to[1]) * p_narrow, p_from[0] * p_to[0] * p_narrow * p_narrow + p_from[1] * p_to[1]))
$$;

comment on function core.bend(point, point, float8) is
'Returns the angle from one direction to another: -180 to 180 degrees, right positive. Directions are differences of longitude and latitude; a degree of longitude is p_narrow times as long as one of latitude. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.bend(point, point, float8) to saferoute_api;
