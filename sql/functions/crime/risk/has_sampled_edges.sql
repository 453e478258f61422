create or replace function core.has_sampled_edges(p_city_id integer) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select (r.edges, r.first_id, r.last_id) is not distinct from (e.edges, e.first_id, e.last_id)
from (
    select count(*) as edges, min(x.edge_id) as first_id, max(x.edge_id) as last_id
    from core.edge_risk as x where x.city_id = p_city_id
) as r
cross join (
    select count(*) as edges, min(x.edge_id) as first_id, max(x.edge_id) as last_id
    from core.road_edges as x where x.city_id = p_city_id
) as e
$$;

comment on function core.has_sampled_edges(integer) is
'Returns whether core.sample_edges has run on a city''s present map. It compares the edge ids, because every import of a map assigns new ones.';
