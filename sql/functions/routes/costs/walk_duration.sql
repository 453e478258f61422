create or replace function core.walk_duration(p_metres float8, p_speed_mps float8 default null) returns interval
language sql immutable parallel safe security invoker
as $$
select make_interval(secs => p_metres / coalesce(p_speed_mps, core.walking_speed()))
$$;

comment on function core.walk_duration(float8, float8) is
'Returns how long a walk of this length takes. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.walk_duration(float8, float8) to saferoute_api, saferoute_tasks;
