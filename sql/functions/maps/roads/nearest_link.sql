create or replace function core.nearest_link(p_city_id integer, p_utm_srid integer, p_at geometry, p_reach_m float8)
returns table (edge_id bigint, distance_m float8)
language sql stable parallel safe security invoker
as $$
-- Treat a tunnel as 10 m farther away, because a line that passes over one more likely follows the street above. A
-- line within 1 m of it, which allows for the rounding of a polyline, follows the tunnel unless a street is as close.
select l.edge_id, public.st_distance(public.st_transform(e.geom, p_utm_srid), p_at) + case
    when e.level < 0 then case when public.st_distance(public.st_transform(e.geom, p_utm_srid), p_at) < 1 then 1 else 10 end
    else 0
end
from core.road_links as l inner join core.road_edges as e on e.edge_id = l.edge_id
where l.city_id + 0 = p_city_id and l.bounds && public.box(public.st_expand(p_at, p_reach_m))
order by 2
limit 1
$$;

comment on function core.nearest_link(integer, integer, geometry, float8) is
'Returns the road link nearest to a point in the city''s UTM zone, of those whose boxes lie within p_reach_m of it on both axes. "city_id + 0" keeps the planner on the spatial index. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.nearest_link(integer, integer, geometry, float8) to saferoute_api, saferoute_tasks;
