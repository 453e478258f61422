create or replace function core.refresh_city_cells() returns integer
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set work_mem = '64MB'
as $$
declare
    v_city record;
    v_refreshed integer := 0;
begin
    -- Wait for a refresh of the risk, whose changes would be missing from sums that are built meanwhile.
    perform pg_advisory_xact_lock(hashtext('core.refresh_risk'));
    for v_city in
        select c.city_id, c.imported_at, greatest(c.imported_at, r.refreshed_at) as as_of, s.has_sums
        from core.cities as c left join core.city_risk as r on r.city_id = c.city_id
        cross join lateral (
            select exists (select from core.cell_densities as d where d.city_id = c.city_id and d.imported_at = c.imported_at)
        ) as s (has_sums)
        where not s.has_sums or not exists (
            select from core.city_cells as k
            where k.city_id = c.city_id and k.as_of = greatest(c.imported_at, r.refreshed_at)
        )
        order by c.city_id
    loop
        if not v_city.has_sums then
            delete from core.cell_densities as d where d.city_id = v_city.city_id;
            insert into core.cell_densities (city_id, imported_at, cell, neighbourhood, streets_m, known_m, all_sum, street_sum)
            select v_city.city_id, v_city.imported_at, l.* from core.links_by_cell(v_city.city_id) as l;
        end if;
        delete from core.city_cells as k where k.city_id = v_city.city_id;
        insert into core.city_cells as k (cell, city_id, streets_m, known_share, risks, as_of)
        -- Average the crime density over the links of each cell and neighbourhood before computing the hourly risks.
        -- Computing all 48 hourly risks for each of 100,000 links would take 6 s.
        with parts as (
            select d.cell, d.neighbourhood, d.known_m as length_m, d.all_sum / d.known_m as all_density, d.street_sum / d.known_m as street_density
            from core.cell_densities as d
            where d.city_id = v_city.city_id and d.known_m > 0
        ),
        -- Unnest the factors, because whole arrays would be unpacked and sorted again for each cell.
        factors as materialized (
            select f.week_hour, n.*
            from core.risk_factors as f
            cross join lateral unnest(f.all_factors, f.street_factors) with ordinality as n (all_factor, street_factor, neighbourhood)
            where f.city_id = v_city.city_id
        ),
        hours as materialized (
            select
                p.cell, f.week_hour,
                sum(p.length_m * least(1, greatest(0, p.all_density * f.all_factor + p.street_density * f.street_factor))) / sum(p.length_m) as risk
            -- A full join cannot be a nested loop, which the planner would choose for rows without statistics.
            from parts as p full join factors as f on f.neighbourhood = p.neighbourhood
            group by p.cell, f.week_hour
        ),
        risks as materialized (
            select h.cell, array_agg(h.risk::real order by h.week_hour) as risks from hours as h where h.week_hour is not null group by h.cell
        ),
        cells as (
            select d.cell, sum(d.streets_m) as streets_m, sum(d.known_m) / sum(d.streets_m) as known_share
            from core.cell_densities as d
            where d.city_id = v_city.city_id
            group by d.cell
        )
        select c.cell, v_city.city_id, c.streets_m, c.known_share, r.risks, v_city.as_of
        from cells as c left join risks as r on r.cell = c.cell
        on conflict (cell) do update set
            city_id = excluded.city_id,
            streets_m = excluded.streets_m,
            known_share = excluded.known_share,
            risks = excluded.risks,
            as_of = excluded.as_of
        where k.streets_m < excluded.streets_m;
        v_refreshed := v_refreshed + 1;
    end loop;
    return v_refreshed;
end
$$;

comment on function core.refresh_city_cells() is
'Rebuilds core.city_cells for each city whose map or risk has changed. Returns the number of cities refreshed.';
