create or replace function core.fast_road_penalty(p_edge core.road_edges) returns real
language sql immutable parallel safe security invoker
as $$
select (case
    when p_edge.has_sidewalk or core.way_class(p_edge.highway) <> 'street' or p_edge.highway = 'pedestrian' then 0
    -- A long slip road is a ramp, which is built for cars alone. A short one is usually a turning lane at a junction.
    when p_edge.highway in ('trunk_link', 'primary_link') and p_edge.length_m >= 100 then 4
    when p_edge.highway = 'trunk' and (p_edge.speed_kmh >= 80 or not p_edge.has_sidewalk) then 4
    when p_edge.highway in ('trunk', 'trunk_link', 'primary_link') or p_edge.speed_kmh >= 80 then 1
    -- Some cities tag ordinary avenues with 60 km/h, and do not map their sidewalks.
    when p_edge.speed_kmh >= 60 then 0.5
    else 0
end)::real
$$;

comment on function core.fast_road_penalty(core.road_edges) is
'Returns the penalty, 0 to 4, for walking along a fast road or a slip road that has no mapped sidewalk. It is 0 for any other way. The function sets no search_path, so that PostgreSQL can inline it.';
