create or replace function core.passage(p_edge core.road_edges) returns text
language sql immutable parallel safe security invoker
as $$
select case
    when p_edge.conveyance is not null then p_edge.conveyance
    when p_edge.step_barrier in ('steps', 'stile', 'ladder') then p_edge.step_barrier
    -- A map that an earlier release imported has only the highway tag.
    when p_edge.highway = 'steps' then 'steps'
    when p_edge.highway = 'elevator' then 'lift'
end
$$;

comment on function core.passage(core.road_edges) is
'Returns what a walker climbs or rides on an edge: steps, stile, ladder, escalator, moving walkway, lift, or null. '
'The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.passage(core.road_edges) to saferoute_api;
