create or replace function routing.step_barriers(p_city_id integer) returns bigint[]
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.step_barriers(p_city_id)
$$;

alter function routing.step_barriers(integer) owner to saferoute_api;
comment on function routing.step_barriers(integer) is 'Returns the links of a city that a step-free walk must not use.';
grant execute on function routing.step_barriers(integer) to authenticator;
