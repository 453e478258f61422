create or replace function core.base_penalty(p_edge core.road_edges) returns real
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact core.road_contact;
    v_forbidden_m float8 := 0;
begin
    -- Each side of a main road bears half the cost of a crossing, because a search knows the costs of edges only.
    foreach v_contact in array coalesce(p_edge.road_contacts, '{}') loop
        v_forbidden_m := v_forbidden_m + case when v_contact.crossing = 'forbidden' then 1000 / 2 else 0 end;
    end loop;
    return core.fast_road_penalty(p_edge) + v_forbidden_m / p_edge.length_m
        -- Crimes in an alley are recorded at the street, so alleys would otherwise seem the safest way by day.
        + case when p_edge.isolation_reason = 'service road' then 0.1 * p_edge.isolation else 0 end;
end
$$;

comment on function core.base_penalty(core.road_edges) is
'Returns the penalty that a search adds to an edge''s risk at every hour, for fast roads, for crossings of main roads at crossing=no, and for alleys.';
