create or replace function core.refresh_city_cells() returns integer
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_city record;
    v_refreshed integer := 0;
begin
    perform pg_advisory_xact_lock(hashtext('core.refresh_city_cells'));
    for v_city in
        select c.city_id, greatest(c.imported_at, r.refreshed_at) as as_of
        from core.cities as c left join core.city_risk as r on r.city_id = c.city_id
        where not exists (
            select from core.city_cells as k
            where k.city_id = c.city_id and k.as_of = greatest(c.imported_at, r.refreshed_at)
        )
        order by c.city_id
    loop
        perform core.refresh_street_risks(v_city.city_id);
        delete from core.city_cells as k where k.city_id = v_city.city_id;
        insert into core.city_cells as k (cell, city_id, streets_m, known_share, risks, as_of)
        with links as materialized (
            select
                st_geohash(st_startpoint(e.geom), 6) as cell,
                l.length_m, l.neighbourhood, l.all_density, l.street_density
            from core.road_links as l inner join core.road_edges as e on e.edge_id = l.edge_id
            where l.city_id = v_city.city_id
        ),
        -- Average the crime density over the links of each cell and neighbourhood before computing the hourly risks.
        -- Computing all 48 hourly risks for each of 100,000 links would take 6 s.
        parts as (
            select
                l.cell, l.neighbourhood, sum(l.length_m) as length_m,
                sum(l.length_m * l.all_density) / sum(l.length_m) as all_density,
                sum(l.length_m * l.street_density) / sum(l.length_m) as street_density
            from links as l
            where l.all_density is not null
            group by l.cell, l.neighbourhood
        ),
        hours as (
            select
                p.cell, f.week_hour,
                sum(p.length_m * core.link_risk(
                    p.all_density, p.street_density, p.neighbourhood, f.all_factors, f.street_factors, null
                )) / sum(p.length_m) as risk
            from parts as p cross join core.risk_factors as f
            where f.city_id = v_city.city_id
            group by p.cell, f.week_hour
        ),
        risks as (
            select h.cell, array_agg(h.risk::real order by h.week_hour) as risks from hours as h group by h.cell
        ),
        cells as (
            select
                l.cell, sum(l.length_m) as streets_m,
                coalesce(sum(l.length_m) filter (where l.all_density is not null), 0) / sum(l.length_m) as known_share
            from links as l
            group by l.cell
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
'Rebuilds core.street_risks and core.city_cells for each city whose map or risk has changed. Returns the number of cities refreshed.';
