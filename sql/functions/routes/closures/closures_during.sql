create or replace function core.closures_during(
    p_when core.time_window, p_from_at point, p_to_at point, p_free_m float8
) returns table (city_id integer, edge_id bigint, vertex_id bigint, feature_id bigint)
language sql stable parallel safe security invoker
as $$
select c.city_id, c.edge_id, c.vertex_id, c.feature_id
from core.road_closures as c
where c.month = (p_when).month and c.closed && (p_when).minutes
    -- Use scalar subqueries, because a join would read all vertices, which takes as long as the route search.
    and case
        when c.vertex_id is not null then (
            select point(v.x_m, v.y_m) <-> p_from_at > p_free_m and point(v.x_m, v.y_m) <-> p_to_at > 0
            from core.road_vertices as v where v.vertex_id = c.vertex_id
        )
        when p_free_m > 0 then (
            select l.bounds <-> p_from_at > p_free_m from core.road_links as l where l.edge_id = c.edge_id
        )
        else true end
$$;

comment on function core.closures_during(core.time_window, point, point, float8) is
'Returns the ways and gates (vertices) that are closed at any time of p_when. Closures within p_free_m of the start are ignored, and so is a gate at the start or the destination. Points are in metres of the UTM zone. The function sets no search_path, so that PostgreSQL can inline it and look up single ways and gates.';
grant execute on function core.closures_during(core.time_window, point, point, float8) to saferoute_api, saferoute_tasks;
