create or replace function core.analysed_route_cells(p_analysis core.route_analyses) returns jsonb
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select jsonb_agg(jsonb_build_array(s.s -> 'cell', s.s -> 'from_m') order by s.i)
from jsonb_array_elements(p_analysis.stretches) with ordinality as s (s, i)
$$;

comment on function core.analysed_route_cells(core.route_analyses) is
'Returns the cells of an analysed route with their distances from the start. Comparing this value shows whether a repeated request is about the same route.';
grant execute on function core.analysed_route_cells(core.route_analyses) to saferoute_api;
