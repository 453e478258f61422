create or replace function api.operator_limits() returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.limits()
$$;

comment on function api.operator_limits() is
'Show the rate limits, and how many database connections each component may use and is using.';
alter function api.operator_limits() owner to saferoute_api;
grant execute on function api.operator_limits() to web_operator;
