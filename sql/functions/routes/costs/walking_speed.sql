create or replace function core.walking_speed() returns float8
language sql immutable parallel safe security invoker
as $$
select 1.33::float8
$$;

comment on function core.walking_speed() is
'Returns the default walking speed, in metres per second: 4.8 km/h, an unhurried adult. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.walking_speed() to saferoute_api, saferoute_tasks;
