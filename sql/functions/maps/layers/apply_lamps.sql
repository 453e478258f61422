create or replace function core.apply_lamps(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set plan_cache_mode = force_custom_plan
set work_mem = '32MB'
as $$
declare
    v_layer_ids constant integer[] := array(
        select l.layer_id from core.local_layers as l where l.city_id = p_city_id and l.kind = 'lamps');
    v_shining bigint[];
begin
    perform 'PRAGMA:TABLE: new_edges (like core.road_edges)';
    perform 'PRAGMA:TABLE: edge_batch (like core.road_edges)';
    perform 'PRAGMA:TABLE: street_lamps (feature_id bigint, level smallint, geom geometry)';
    perform 'PRAGMA:TABLE: lit_edges (edge_id bigint)';
    perform core.stage_map();
    insert into new_edges select * from core.road_edges as e where e.city_id = p_city_id;
    -- Begin with the map's own values, so that the result does not depend on earlier layers.
    update new_edges as e
    set is_lit = o.is_lit, isolation = o.isolation, isolation_reason = o.isolation_reason, has_shops = false
    from core.lamp_lit_edges as o
    where o.edge_id = e.edge_id;

    insert into street_lamps (feature_id, level, geom)
    select f.feature_id, f.level, f.geom from core.local_features as f where f.layer_id = any(v_layer_ids);
    v_shining := core.match_lamps(p_city_id);
    update core.local_features as f set is_matched = not f.is_matched
    where f.layer_id = any(v_layer_ids) and f.is_matched <> (f.feature_id = any(v_shining));

    -- Rate the edges that become lit. Those that stay lit are not written again.
    insert into edge_batch
    select e.* from new_edges as e
    where exists (select from lit_edges as l where l.edge_id = e.edge_id)
        and not exists (select from core.lamp_lit_edges as o where o.edge_id = e.edge_id);
    if found then
        insert into core.lamp_lit_edges (edge_id, city_id, is_lit, isolation, isolation_reason)
        select b.edge_id, b.city_id, b.is_lit, b.isolation, b.isolation_reason from edge_batch as b;
        update edge_batch as b set is_lit = true, isolation = 0, isolation_reason = null;
        analyze edge_batch (edge_id, is_lit);
        perform core.survey_map(p_city_id);
        perform core.mark_isolation(p_city_id);
    end if;

    with darkened as (
        delete from core.lamp_lit_edges as o
        where o.city_id = p_city_id and not exists (select from lit_edges as l where l.edge_id = o.edge_id)
        returning o.edge_id
    )

    insert into edge_batch select e.* from new_edges as e inner join darkened as d on d.edge_id = e.edge_id;
    perform core.store_lighting(p_city_id);
end
$$;

comment on function core.apply_lamps(integer) is
'Light the edges at the lamps of a city''s layers, and give the map''s own values back to those whose lamps are gone. '
'It is a step of core.apply_layers.';
