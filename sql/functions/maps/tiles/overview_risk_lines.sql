create or replace function core.overview_risk_lines(p_city_id integer, p_tile geometry, p_z integer, p_week_hour integer)
returns table (lines geometry, risk float8, isolation float8, kind text, sidewalk boolean, level integer)
language plpgsql stable parallel safe security invoker rows 100
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set max_parallel_workers_per_gather = '0'
set enable_sort = 'off'
set jit = 'off'
as $$
declare
    v_highways constant text[] := core.tile_highways(p_z);
    v_factors constant record := core.week_factors(p_city_id, p_week_hour);
    v_all_factors constant float8[] := v_factors.all_factors;
    v_street_factors constant float8[] := v_factors.street_factors;
begin
    return query
    select
        st_asmvtgeom(st_collectionextract(st_collect(array_agg(o.geom)), 2), p_tile::box2d, 4096, 64, false),
        (
            select round(100 * core.link_risk(l.all_density, l.street_density, l.neighbourhood, v_all_factors, v_street_factors, 0)) / 100
            from core.road_links as l
            where l.edge_id = o.edge_id and l.all_density is not null
        ),
        o.isolation, o.highway, nullif(o.is_sidewalk, false), nullif(o.level, 0)::integer
    from core.overview_lines as o
    where o.geom && p_tile and o.city_id = p_city_id and o.highway = any(v_highways)
    group by 2, 3, 4, 5, 6;
end
$$;

comment on function core.overview_risk_lines(integer, geometry, integer, integer) is
'Returns what core.risk_lines does, but from core.overview_lines. p_tile is the rectangle of the tile in EPSG:3857.';
grant execute on function core.overview_risk_lines(integer, geometry, integer, integer) to saferoute_api;
