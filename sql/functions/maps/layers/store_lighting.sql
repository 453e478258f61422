create or replace function core.store_lighting(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set plan_cache_mode = force_custom_plan
set work_mem = '32MB'
as $$
declare
    v_main_roads constant text[] := core.tile_highways(11);
begin
    perform 'PRAGMA:TABLE: edge_batch (like core.road_edges)';
    with stored as (
        update core.road_edges as e
        set is_lit = b.is_lit, isolation = b.isolation, isolation_reason = b.isolation_reason, has_shops = b.has_shops
        from edge_batch as b
        where b.edge_id = e.edge_id
        returning
            e.edge_id, core.night_penalty(e), core.quiet_penalty(e), core.base_penalty(e),
            case when e.lamp_hours is null then 0 else core.unlit_penalty(e) end as unlit_penalty
    )

    update core.road_links as l
    set
        night_penalty = s.night_penalty, quiet_penalty = s.quiet_penalty, base_penalty = s.base_penalty,
        unlit_penalty = s.unlit_penalty
    from stored as s
    where s.edge_id = l.edge_id;

    if exists (select from edge_batch as b where b.highway = any(v_main_roads)) then
        delete from core.overview_lines as o where o.city_id = p_city_id;
        perform core.add_overview_lines(array(
            select e.edge_id from core.road_edges as e where e.city_id = p_city_id and e.highway = any(v_main_roads)));
    end if;
end
$$;

comment on function core.store_lighting(integer) is
'Write the lighting and isolation of edge_batch (see core.stage_map) to the stored edges, their links and the '
'overview of the tiles.';
