create or replace function core.severity(p_state text) returns integer
language sql immutable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select array_position(array['green', 'unknown', 'yellow', 'red'], p_state)
$$;

comment on function core.severity(text) is
'Orders the states of a concern, from 1 for green to 4 for red.';
grant execute on function core.severity(text) to operator, saferoute_api, saferoute_tasks;
