create or replace function routing.node_order(p_city_id integer) returns bytea
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select n.node_order from core.node_orders as n
where n.city_id = p_city_id
$$;

alter function routing.node_order(integer) owner to saferoute_api;
comment on function routing.node_order(integer) is
'Returns the order in which the route engine contracts a city''s junctions (core.node_orders), or null if an earlier release imported the city without storing one.';
grant execute on function routing.node_order(integer) to authenticator;
