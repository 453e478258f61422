create or replace function core.street_tile(p_z integer, p_x integer, p_y integer) returns bytea
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set max_parallel_workers_per_gather = '0'
set enable_sort = 'off'
set jit = 'off'
as $$
declare
    v_box constant geometry := core.tile_box(p_z, p_x, p_y);
    v_highways constant text[] := core.tile_highways(p_z);
    v_tile constant geometry := st_tileenvelope(p_z, p_x, p_y);
begin
    if core.shows_overview(p_z) then
        return (
            select coalesce(st_asmvt(t, 'streets', 4096, 'lines'), '')
            from (
                select
                    st_asmvtgeom(st_collectionextract(st_collect(array_agg(o.geom)), 2), v_tile::box2d, 4096, 64, false) as lines,
                    o.highway as kind, o.name, o.is_lit as lit, o.isolation, nullif(o.is_sidewalk, false) as sidewalk, nullif(o.level, 0) as level
                from core.overview_lines as o
                where o.geom && v_tile and o.highway = any(v_highways)
                group by 2, 3, 4, 5, 6, 7
            ) as t
        );
    end if;
    -- The planner expects a few streets and would sort thousands of them by name, so enable_sort is off to get a faster
    -- hash table. Collecting an array of lines is also faster than the st_collect aggregate.
    return (
        -- ST_AsMVT skips null lines itself. Filtering them here would compute every line twice.
        select coalesce(st_asmvt(t, 'streets', 4096, 'lines'), '')
        from (
            select
                core.tile_lines(st_collect(array_agg(e.geom)), v_box, p_z) as lines, e.highway as kind, e.name, e.is_lit as lit,
                nullif(round(10 * e.isolation), 0) / 10 as isolation, nullif(e.is_sidewalk, false) as sidewalk, nullif(e.level, 0) as level
            from core.road_edges as e
            where e.geom && v_box and (v_highways is null or e.highway = any(v_highways))
            group by 2, 3, 4, 5, 6, 7
        ) as t
    );
end
$$;

comment on function core.street_tile(integer, integer, integer) is
'Returns an MVT tile of streets with their kind, name, lighting, isolation and level, and a mark on sidewalks. The tile is empty if there are no streets.';
grant execute on function core.street_tile(integer, integer, integer) to saferoute_api;
