create or replace function core.likely_duration(p_straight_m float8, p_speed_mps float8) returns interval
language sql immutable parallel safe security invoker
as $$
select core.walk_duration(1.3 * p_straight_m, p_speed_mps)
$$;

comment on function core.likely_duration(float8, float8) is
'Estimates how long a walk takes before it is found. Walks are about 30 % longer than the straight line. The function '
'sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.likely_duration(float8, float8) to saferoute_api, saferoute_tasks;
