create or replace function core.assume_densities(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = force_custom_plan
set jit = off
set enable_nestloop = off
as $$
declare
    v_near_m constant float8 := 75;
    v_around_m constant float8 := 250;
begin
    if not exists (
        select from core.road_links as l
        where l.city_id = p_city_id and (l.all_density is null or l.assumed_all_density is not null)
    ) then
        return;
    end if;
    with ends as materialized (
        select
            l.edge_id, l.length_m, l.all_density, l.street_density,
            floor(p.at[0] / v_near_m)::integer as near_x, floor(p.at[1] / v_near_m)::integer as near_y,
            floor(p.at[0] / v_around_m)::integer as around_x, floor(p.at[1] / v_around_m)::integer as around_y
        from core.road_links as l cross join lateral (values (l.source_at), (l.target_at)) as p (at)
        where l.city_id = p_city_id
    ),

    -- For each small grid square, find the highest densities in the 3 x 3 squares around it.
    near as (
        select s.x + dx as x, s.y + dy as y, max(s.all_density) as all_density, max(s.street_density) as street_density
        from (
            select e.near_x as x, e.near_y as y, max(e.all_density) as all_density, max(e.street_density) as street_density
            from ends as e where e.all_density is not null group by 1, 2
        ) as s
        cross join generate_series(-1, 1) as dx cross join generate_series(-1, 1) as dy
        group by 1, 2
    ),

    -- For each large grid square, find the mean densities in the 5 x 5 squares around it.
    around as (
        select
            s.x + dx as x, s.y + dy as y,
            sum(s.all_sum) / sum(s.length_m) as all_density, sum(s.street_sum) / sum(s.length_m) as street_density
        from (
            select
                e.around_x as x, e.around_y as y, sum(e.length_m) as length_m,
                sum(e.length_m * e.all_density) as all_sum, sum(e.length_m * e.street_density) as street_sum
            from ends as e where e.all_density is not null group by 1, 2
        ) as s
        cross join generate_series(-2, 2) as dx cross join generate_series(-2, 2) as dy
        group by 1, 2
    ),

    assumed as (
        select
            e.edge_id,
            max(greatest(n.all_density, a.all_density)) filter (where e.all_density is null) as all_density,
            max(greatest(n.street_density, a.street_density)) filter (where e.all_density is null) as street_density
        from ends as e
        left join near as n on n.x = e.near_x and n.y = e.near_y
        left join around as a on a.x = e.around_x and a.y = e.around_y
        group by e.edge_id
    )

    update core.road_links as l
    set assumed_all_density = a.all_density, assumed_street_density = a.street_density
    from assumed as a
    where l.edge_id = a.edge_id and l.city_id = p_city_id
        and (l.assumed_all_density, l.assumed_street_density) is distinct from (a.all_density, a.street_density);
end
$$;

comment on function core.assume_densities(integer) is
'Gives each road link without crime data an assumed crime density, taken from the nearby links that have data. It is the highest density within 75 to 150 m, or the mean within about 600 m if that is higher. This stops routes from leaving the area that has crime data just to get away from recorded crime.';
