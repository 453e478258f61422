create or replace function core.door_access(
    p_door geometry, p_edge_id bigint, p_fraction float8, p_when core.time_window
) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- No edge has the id 0, so a way that does not lead to the streets counts as cut off.
    v_stop constant record := core.step_free_stop(p_edge_id, p_fraction, '{0}', p_when);
begin
    return case
        when v_stop.edge_id is null then 'out of reach'
        when core.link_point(v_stop.edge_id, v_stop.fraction) <-> core.link_point(p_edge_id, p_fraction) > 0.1
            then 'behind steps'
        else core.wheelchair_tag('door', p_door)
    end;
end
$$;

comment on function core.door_access(geometry, bigint, float8, core.time_window) is
'Returns the core.wheelchair_tag of a door, unless barriers cut off the point of the edge from which it is reached.';
grant execute on function core.door_access(geometry, bigint, float8, core.time_window) to saferoute_api;
