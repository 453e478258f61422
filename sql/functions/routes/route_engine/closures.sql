create or replace function routing.closures(p_city_id integer)
returns table (month bigint, edge_id bigint, vertex_id bigint, begins bigint, ends bigint)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select c.month, coalesce(c.edge_id, 0), coalesce(c.vertex_id, 0), lower(r.minutes), upper(r.minutes)
from core.road_closures as c
cross join lateral unnest(c.closed) as r (minutes)
where c.city_id = p_city_id
$$;

alter function routing.closures(integer) owner to saferoute_api;
comment on function routing.closures(integer) is
'Returns the closures of a city''s ways and gates, with one row per time range in minutes since Monday 00:00. edge_id is 0 for a gate, and vertex_id is 0 for a way.';
grant execute on function routing.closures(integer) to authenticator;
