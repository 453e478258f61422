create or replace function routing.closure_schedules(p_city_id integer)
returns table (month smallint, closed int4multirange, edge_ids bigint[], vertex_ids bigint[])
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select c.month, c.closed, array_remove(array_agg(c.edge_id), null), array_remove(array_agg(c.vertex_id), null)
from core.road_closures as c
where c.city_id = p_city_id
group by c.month, c.closed
$$;

alter function routing.closure_schedules(integer) owner to saferoute_api;
comment on function routing.closure_schedules(integer) is
'Returns the ways and gates of a city that are closed at some time, grouped by those times.';
grant execute on function routing.closure_schedules(integer) to authenticator;
