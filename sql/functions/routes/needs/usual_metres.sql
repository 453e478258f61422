create or replace function core.usual_metres(p_metres float8, p_speed_mps float8) returns float8
language sql immutable parallel safe security invoker
as $$
select p_metres * coalesce(core.walking_speed() / p_speed_mps, 1)
$$;

comment on function core.usual_metres(float8, float8) is
'Returns the distance that takes as long at core.walking_speed as p_metres take at p_speed_mps. The functions for '
'closures and darkness measure a walk''s duration by such a distance. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.usual_metres(float8, float8) to saferoute_api, saferoute_tasks;
