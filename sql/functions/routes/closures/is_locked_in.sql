create or replace function core.is_locked_in(p_arcs text, p_hop core.hop, p_when core.time_window) returns boolean
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_query constant text := core.corridor_query(p_arcs, p_hop, 1000 + 1.5 * (p_hop.from_at <-> p_hop.to_at));
    v_far constant float8 := 1e9;
    v_has_street boolean;
    v_from_start float8;
    v_from_end float8;
begin
    -- Vertex 0 stands for everything outside the searched area, so reaching it counts as reaching very many vertices.
    select count(*) + v_far * count(*) filter (where d.node = 0), bool_or(core.is_street_for_cars(e.highway))
    into v_from_start, v_has_street
    from pgr_drivingdistance(v_query, -1, v_far, false) as d
    left join core.road_edges as e on e.edge_id = d.edge;
    select count(*) + v_far * count(*) filter (where d.node = 0) into v_from_end
    from pgr_drivingdistance(v_query, -2, v_far, false) as d;
    return v_from_start < v_from_end and (core.is_closed_edge(p_hop.from_edge, p_when) or not coalesce(v_has_street, false));
end
$$;

comment on function core.is_locked_in(text, core.hop, core.time_window) is
'Returns whether the walker is locked in at the start, for example in a closed park. Call it when the arcs (core.path_arcs) contain no route to the destination. The walker counts as locked in if fewer vertices can be reached from the start than from the destination, and the start either is on a closed way or reaches no street for cars.';
grant execute on function core.is_locked_in(text, core.hop, core.time_window) to saferoute_api;
