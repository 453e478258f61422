create or replace function core.crossing_penalty(p_edge core.road_edges) returns real
language sql immutable parallel safe security invoker
as $$
-- At the aversion of the safest walk, 20 m are a detour of 240 m, which takes three minutes.
select (20 * p_edge.crossing_share / p_edge.length_m)::real
$$;

comment on function core.crossing_penalty(core.road_edges) is
'Returns the penalty for an edge''s crossings of main roads without lights or markings, where the risk is 0. core.link_cost raises it with the risk. The function sets no search_path, so that PostgreSQL can inline it.';
