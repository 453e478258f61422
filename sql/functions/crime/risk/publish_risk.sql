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
    -- After a change to all links, core.refresh_city_cells rebuilds the analysts' sums.
    delete from core.cell_densities as d where d.city_id = p_city_id and p_edge_ids is null;
    with published as (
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
            is distinct from (r.neighbourhood, r.all_density, r.street_density)
        returning l.edge_id, l.neighbourhood, l.all_density, l.street_density
    ),
    growth as materialized (
        select
            o.cell, p.neighbourhood,
            sum(o.length_m * (p.all_density - o.all_density)) as all_sum,
            sum(o.length_m * (p.street_density - o.street_density)) as street_sum
        from published as p
        -- This subquery still sees the old densities. OFFSET 0 makes it look up each link by the index.
        cross join lateral (
            select st_geohash(st_startpoint(e.geom), 6) as cell, l.length_m, l.all_density, l.street_density
            from core.road_links as l, core.road_edges as e
            where l.edge_id = p.edge_id and e.edge_id = p.edge_id
            offset 0
        ) as o
        where p_edge_ids is not null and p.all_density is not null and o.all_density is not null
        group by 1, 2
    ),
    summed as (
        update core.cell_densities as d set all_sum = d.all_sum + g.all_sum, street_sum = d.street_sum + g.street_sum
        from growth as g
        where d.city_id = p_city_id and d.cell = g.cell and d.neighbourhood = g.neighbourhood
    )
    select count(*) into v_published from published;
    return v_published;
end
$$;

comment on function core.publish_risk(integer, bigint[]) is
'Copy the changed crime densities of these edges (null for all) to core.road_links, which route searches read. Returns the number of rows changed. Densities are null where no police source covers the edge. Incidents reported by users add at most a fifth to the density from police data.';
