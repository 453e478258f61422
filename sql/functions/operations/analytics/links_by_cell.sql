create or replace function core.links_by_cell(p_city_id integer)
returns table (cell text, neighbourhood smallint, streets_m float8, known_m float8, all_sum float8, street_sum float8)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = force_custom_plan
set jit = off
as $$
begin
    return query
    with links as materialized (
        select st_geohash(st_startpoint(e.geom), 6) as cell, l.length_m, l.neighbourhood, l.all_density, l.street_density
        from core.road_links as l inner join core.road_edges as e on e.edge_id = l.edge_id
        where l.city_id = p_city_id
    )
    select
        l.cell, l.neighbourhood, sum(l.length_m), coalesce(sum(l.length_m) filter (where l.all_density is not null), 0),
        coalesce(sum(l.length_m * l.all_density), 0), coalesce(sum(l.length_m * l.street_density), 0)
    from links as l
    group by l.cell, l.neighbourhood;
end
$$;

comment on function core.links_by_cell(integer) is
'Returns the sums of core.cell_densities for a city.';
