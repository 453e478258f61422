create or replace function routing.thresholds(p_city_id integer) returns bigint[]
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select array(select l.edge_id from core.road_links as l where l.city_id = p_city_id and l.is_threshold)
$$;

alter function routing.thresholds(integer) owner to saferoute_api;
comment on function routing.thresholds(integer) is 'Returns the links of a city that have a core.threshold_cost.';
grant execute on function routing.thresholds(integer) to authenticator;
