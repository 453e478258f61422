create or replace function core.turn_angle(p_before float8, p_after float8) returns float8
language sql immutable parallel safe security invoker
as $$
select p_after - p_before - 360 * round((p_after - p_before) / 360)
$$;

comment on function core.turn_angle(float8, float8) is
'Returns the angle from one bearing to another: -180 to 180 degrees, right positive. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.turn_angle(float8, float8) to saferoute_api;
