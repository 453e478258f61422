create or replace function core.step_free_island(p_edge_id bigint) returns bigint[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    v_most constant integer := 300;
    v_island bigint[] := '{}';
    v_next bigint[] := array[p_edge_id];
    v_corners bigint[];
    v_has_street boolean;
begin
    loop
        select
            v_island || array_agg(e.edge_id), array_agg(e.source) || array_agg(e.target),
            bool_or(core.is_street_for_cars(e.highway))
        into v_island, v_corners, v_has_street
        from core.road_edges as e
        where e.edge_id = any(v_next) and not core.is_step_barrier(e);
        if v_has_street or cardinality(v_island) > v_most then
            return null;
        end if;
        exit when v_corners is null;
        v_next := array(
            select u.edge_id
            from core.road_junctions as j
            cross join lateral unnest(j.edge_ids) as u (edge_id)
            where j.vertex_id = any(v_corners) and u.edge_id <> all(v_island)
        );
    end loop;
    return v_island;
end
$$;

comment on function core.step_free_island(bigint) is
'Returns the edges that can be reached from an edge without a step barrier, such as those of a terrace. The array is '
'empty if the edge is a barrier itself. Returns null if they include a street for cars, or are over 300.';
grant execute on function core.step_free_island(bigint) to saferoute_api;
