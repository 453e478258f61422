create or replace function core.quiet_penalty(p_edge core.road_edges) returns real
language sql immutable parallel safe security invoker
as $$
-- At the aversion of the safest walk, light and shops are each worth a detour of 3 %. A preference of 0.1 for main
-- streets raised the violence passed in Washington from 0.62 to 0.71 times that of the shortest walk.
select (
    case when p_edge.is_lit is not true then 0.005 when p_edge.has_shops then 0 else 0.0025 end
    -- A path behind buildings is not isolated, but fewer people pass there than in a street.
    + case when core.way_class(p_edge.highway) = 'path' and not p_edge.is_sidewalk then 0.05 * (1 - p_edge.isolation) else 0 end
)::real
$$;

comment on function core.quiet_penalty(core.road_edges) is
'Returns the small penalty that a search adds to an edge''s risk after dark, unless the edge is a lit street with shops or bars. It decides between nearly equal walks. The function sets no search_path, so that PostgreSQL can inline it.';
