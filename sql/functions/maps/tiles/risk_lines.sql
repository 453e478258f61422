create or replace function core.risk_lines(
    p_city_id integer, p_utm_srid integer, p_box geometry, p_z integer, p_week_hour integer
) returns table (lines geometry, risk float8, isolation float8, kind text, sidewalk boolean, level integer)
language plpgsql stable parallel safe security invoker rows 100
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set max_parallel_workers_per_gather = '0'
set enable_indexscan = 'off'
set enable_nestloop = 'off'
set enable_sort = 'off'
set jit = 'off'
as $$
declare
    v_highways constant text[] := core.tile_highways(p_z);
    v_bounds constant box := box(st_transform(p_box, p_utm_srid));
    v_factors constant record := core.week_factors(p_city_id, p_week_hour);
    -- Copy the arrays into variables, because fields of a record would be unpacked again for every street.
    v_all_factors constant float8[] := v_factors.all_factors;
    v_street_factors constant float8[] := v_factors.street_factors;
begin
    -- The planner expects a few streets, but there can be thousands, so the settings above force bitmap scans and hash
    -- tables, which are faster. Collecting an array of lines is also faster than the st_collect aggregate.
    return query
    select
        core.tile_lines(st_collect(array_agg(e.geom)), p_box, p_z),
        -- Round the risk to two decimals, which is all that a colour can show. Streets with the same value then merge
        -- into one feature, which halves the tile size.
        case when l.all_density is not null then round(100 * core.link_risk(
            l.all_density, l.street_density, l.neighbourhood, v_all_factors, v_street_factors, 0)) / 100 end,
        nullif(round(10 * e.isolation), 0) / 10,
        e.highway, nullif(e.is_sidewalk, false), nullif(e.level, 0)::integer
    from core.road_edges as e
    left join core.road_links as l on l.edge_id = e.edge_id and l.bounds && v_bounds
    where e.geom && p_box and e.city_id = p_city_id and (v_highways is null or e.highway = any(v_highways))
    group by 2, 3, 4, 5, 6;
end
$$;

comment on function core.risk_lines(integer, integer, geometry, integer, integer) is
'Returns a city''s streets in a map tile (see core.tile_lines), grouped by risk (0 to 1), isolation, kind, sidewalk and level. The risk is for p_week_hour (see core.week_hour), or the weekly mean if that is null. It is null for streets that no source covers.';
grant execute on function core.risk_lines(integer, integer, geometry, integer, integer) to saferoute_api;
