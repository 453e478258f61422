create or replace function core.store_edges(p_city_id integer, p_first_id bigint, p_last_id bigint) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set default_statistics_target = 2
as $$
declare
    v_srid constant integer := (select c.utm_srid from core.cities as c where c.city_id = p_city_id);
begin
    perform 'PRAGMA:TABLE: new_edges (like core.road_edges)';
    perform 'PRAGMA:TABLE: edge_batch (like core.road_edges)';
    perform 'PRAGMA:TABLE: lit_edges (edge_id bigint)';
    truncate edge_batch;
    insert into edge_batch select * from new_edges as e where e.edge_id between p_first_id and p_last_id;
    analyze edge_batch;
    perform core.mark_sidewalks(p_city_id);
    -- A sidewalk that has inherited lit=no or hours from its street keeps them.
    update edge_batch as b set is_lit = true
    from lit_edges as l
    where l.edge_id = b.edge_id and b.is_lit is null and b.lamp_hours is null;
    perform core.mark_isolation(p_city_id);

    with stored as (
        insert into core.road_edges as e (
            edge_id, city_id, osm_way_id, source, target, highway, name, is_lit, walkable_direction, length_m,
            is_connected, geom, component, level, has_sidewalk, is_sidewalk, sidewalk_of, isolation, isolation_reason,
            road_contacts, speed_kmh, has_shops, crossing_share, privacy, estate, is_threshold, step_barrier,
            is_step_free_known, has_separate_sidewalk, is_for_customers, conveyance, lift_ends, floor, lamp_hours,
            is_roundabout
        )
        select
            b.edge_id, b.city_id, b.osm_way_id, b.source, b.target, b.highway, b.name, b.is_lit, b.walkable_direction,
            b.length_m, b.is_connected, b.geom, b.component, b.level, b.has_sidewalk, b.is_sidewalk, b.sidewalk_of,
            b.isolation, b.isolation_reason, b.road_contacts, b.speed_kmh, b.has_shops, b.crossing_share, b.privacy,
            b.estate, b.is_threshold, b.step_barrier, b.is_step_free_known, b.has_separate_sidewalk,
            b.is_for_customers, b.conveyance, b.lift_ends, b.floor, b.lamp_hours, b.is_roundabout
        from edge_batch as b order by b.edge_id
        returning
            e.edge_id, e.source, e.target, e.walkable_direction, e.length_m, e.component, st_transform(e.geom, v_srid) as line,
            e.estate, e.is_threshold, e.lamp_hours,
            case when e.lamp_hours is null then 0 else core.unlit_penalty(e) end as unlit_penalty,
            core.night_penalty(e), core.fast_road_penalty(e), core.base_penalty(e), core.quiet_penalty(e), core.crossing_penalty(e)
    )

    insert into core.road_links (
        edge_id, city_id, source, target, walkable_direction, length_m, bounds, source_at, target_at, component,
        night_penalty, is_fast, base_penalty, quiet_penalty, crossing_penalty, estate, is_threshold, lamp_hours, unlit_penalty)
    select
        s.edge_id, p_city_id, s.source, s.target, s.walkable_direction, s.length_m,
        box(s.line), st_startpoint(s.line)::point, st_endpoint(s.line)::point, s.component,
        s.night_penalty, s.fast_road_penalty > 0, s.base_penalty, s.quiet_penalty, s.crossing_penalty, s.estate, s.is_threshold,
        s.lamp_hours, s.unlit_penalty
    from stored as s;
end
$$;

comment on function core.store_edges(integer, bigint, bigint) is
'Rate the edges of new_edges whose ids are in this range, and store them with their links. Call core.survey_map, core.match_lamps and core.find_road_contacts first. The result does not depend on how the edges are divided into ranges.';
