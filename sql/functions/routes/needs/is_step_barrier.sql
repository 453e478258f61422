create or replace function core.is_step_barrier(p_edge core.road_edges) returns boolean
language sql immutable parallel safe security invoker
as $$
select (p_edge.step_barrier <> 'difficult') is true or (p_edge.highway = 'steps' and p_edge.is_step_free_known is null)
$$;

comment on function core.is_step_barrier(core.road_edges) is
'Returns whether a step-free walk must not use an edge. A map that an earlier release imported shows only flights of '
'steps. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_step_barrier(core.road_edges) to saferoute_api;
