create or replace function core.edge_keys(p_edge core.road_edges) returns bigint[]
language sql immutable parallel safe security invoker
as $$
select array[
    core.street_key(core.street_name(coalesce(p_edge.name, p_edge.sidewalk_of), p_edge.highway)),
    case
        when p_edge.highway = 'steps' or p_edge.step_barrier in ('steps', 'stile', 'ladder', 'escalator')
            then core.street_key('the steps')
    end,
    case when not p_edge.is_lit then core.street_key('unlit streets') else hashtextextended(p_edge.lamp_hours, 1) end
]
$$;

comment on function core.edge_keys(core.road_edges) is
'Returns the core.avoided_keys that bar an edge, some of which may be null: those of its name, of steps, and of its '
'lighting. A sidewalk has the name of its street. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.edge_keys(core.road_edges) to saferoute_api;
