create or replace function core.base_penalty(p_edge core.road_edges) returns real
language sql immutable parallel safe security invoker
as $$
select (
    core.fast_road_penalty(p_edge)
    -- Each side of a main road bears half the cost of a crossing, because a search knows the costs of edges only.
    + 1000 / 2 * coalesce(core.forbidden_contacts(p_edge.road_contacts), 0) / p_edge.length_m
    -- Crimes in an alley are recorded at the street, so alleys would otherwise seem the safest way by day.
    + case when p_edge.isolation_reason = 'service road' then 0.1 * p_edge.isolation else 0 end
    -- This is small, so that a gap in the mapped sidewalks sends nobody round the block.
    + case when p_edge.has_separate_sidewalk then 0.1 else 0 end
)::real
$$;

comment on function core.base_penalty(core.road_edges) is
'Returns the penalty that a search adds to an edge''s risk at every hour, for fast roads, for carriageways beside a mapped sidewalk, for crossings of main roads at crossing=no, and for alleys. The function sets no search_path, so that PostgreSQL can inline it.';
