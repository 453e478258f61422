create or replace function routing.difficult_edges(p_city_id integer) returns bigint[]
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.difficult_edges(p_city_id)
$$;

alter function routing.difficult_edges(integer) owner to saferoute_api;
comment on function routing.difficult_edges(integer) is 'Returns the links that cost a step-free walk more.';
grant execute on function routing.difficult_edges(integer) to authenticator;
