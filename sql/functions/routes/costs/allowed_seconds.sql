create or replace function core.allowed_seconds(p_walking_s float8) returns float8
language sql immutable parallel safe security invoker
as $$
select round(p_walking_s * 1.25 + 300)
$$;

comment on function core.allowed_seconds(float8) is
'Returns after how many seconds a walker is late on a walk that takes p_walking_s. People stop, and wait at traffic '
'lights. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.allowed_seconds(float8) to saferoute_api, saferoute_tasks;
