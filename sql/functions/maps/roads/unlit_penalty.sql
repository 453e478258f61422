create or replace function core.unlit_penalty(p_edge core.road_edges) returns real
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_unlit core.road_edges := p_edge;
begin
    select n.is_lit, n.isolation, n.isolation_reason
    into v_unlit.is_lit, v_unlit.isolation, v_unlit.isolation_reason
    from core.lighting(p_edge, array[p_edge.lamp_hours]) as n;
    return core.night_penalty(v_unlit) + core.quiet_penalty(v_unlit)
        - core.night_penalty(p_edge) - core.quiet_penalty(p_edge);
end
$$;

comment on function core.unlit_penalty(core.road_edges) is
'Returns how much an edge''s penalties after dark rise while its lamps are off.';
