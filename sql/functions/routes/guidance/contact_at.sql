create or replace function core.contact_at(p_edge_id bigint, p_vertex_id bigint)
returns table (side real, road text, crossing text, is_path boolean)
language sql stable parallel safe security invoker
as $$
select c.side, c.road, c.crossing, core.way_class(e.highway) = 'path' as is_path
from core.road_edges as e
cross join lateral unnest(e.road_contacts) as c
where e.edge_id = p_edge_id and c.fraction = (e.target = p_vertex_id)::integer
$$;

comment on function core.contact_at(bigint, bigint) is
'Returns the core.road_contact at one end of an edge, if it meets a main road there. '
'The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.contact_at(bigint, bigint) to saferoute_api;
