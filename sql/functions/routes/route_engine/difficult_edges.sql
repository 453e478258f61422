create or replace function routing.difficult_edges(p_city_id integer) returns bigint[]
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select array(select e.edge_id from core.road_edges as e where e.city_id = p_city_id and e.step_barrier = 'difficult')
$$;

alter function routing.difficult_edges(integer) owner to saferoute_api;
comment on function routing.difficult_edges(integer) is
'Returns the soft and steep links of a city, which cost a step-free walk ten times as much. They are not barred, '
'because she may live on one, and the way round may be closed, long or dangerous.';
grant execute on function routing.difficult_edges(integer) to authenticator;
