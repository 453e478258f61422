create or replace function core.publish_risk(p_city_id integer, p_edge_ids bigint[]) returns bigint
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = force_custom_plan
set jit = off
set random_page_cost = 1.1
as $$
declare
    -- Incidents reported by users can raise an edge's crime density by at most this fraction of its density from police
    -- data.
    v_peoples_share constant float8 := 0.2;
    v_published bigint;
begin
    -- Take the old densities out of the analysts' sums. After a change to all links, core.refresh_city_cells sums anew.
    delete from core.cell_densities as d where d.city_id = p_city_id and p_edge_ids is null;
    perform core.add_cell_densities(p_city_id, p_edge_ids, -1);
    update core.road_links as l
    set neighbourhood = r.neighbourhood, all_density = r.all_density, street_density = r.street_density
    from (
        select
            e.edge_id,
            e.neighbourhood,
            -- greatest(0, ...) removes rounding errors such as -1e-17 that subtraction leaves.
            case when e.is_covered then greatest(
                0, e.all_density + least(greatest(0, e.people_all_density), v_peoples_share * e.all_density)
            ) end as all_density,
            case when e.is_covered then greatest(
                0, e.street_density + least(greatest(0, e.people_street_density), v_peoples_share * e.street_density)
            ) end as street_density
        from core.edge_risk as e
        where e.city_id = p_city_id and (p_edge_ids is null or e.edge_id = any(p_edge_ids))
        -- Update in edge order, so that nearby links share disk pages. Without this order, a route search reads eight
        -- times as many pages.
        order by e.edge_id
    ) as r
    where l.edge_id = r.edge_id
        and (l.neighbourhood, l.all_density, l.street_density)
        is distinct from (r.neighbourhood, r.all_density, r.street_density);
    get diagnostics v_published = row_count;
    perform core.add_cell_densities(p_city_id, p_edge_ids, 1);
    return v_published;
end
$$;

comment on function core.publish_risk(integer, bigint[]) is
'Copy the changed crime densities of these edges (null for all) to core.road_links, which route searches read. Returns the number of rows changed. Densities are null where no police source covers the edge. Incidents reported by users add at most a fifth to the density from police data.';
