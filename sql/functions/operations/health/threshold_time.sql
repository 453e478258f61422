create or replace function core.threshold_time(p_name text) returns interval
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select core.threshold(p_name)::float8 * interval '1 second'
$$;

comment on function core.threshold_time(text) is
'Returns a threshold in seconds as an interval.';
grant execute on function core.threshold_time(text) to operator, saferoute_api, saferoute_tasks;
