create or replace function core.base_tile(p_z integer, p_x integer, p_y integer) returns bytea
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set max_parallel_workers_per_gather = '0'
set jit = 'off'
as $$
declare
    v_tile geometry;
    v_around geometry;
begin
    if st_isempty(core.tile_box(p_z, p_x, p_y)) then
        return '';
    end if;
    v_tile := st_tileenvelope(p_z, p_x, p_y);
    v_around := st_expand(v_tile, (st_xmax(v_tile) - st_xmin(v_tile)) / 64);
    return (
        select coalesce(string_agg(l.mvt, '' order by l.layer), '')
        from (
            select f.layer, st_asmvt(t, f.layer, 4096, 'geom') as mvt
            from (
                select m.* from core.map_features as m where m.min_zoom < 14 and m.min_zoom <= p_z and m.geom && v_around
                union all
                select m.* from core.map_features as m where p_z >= 14 and m.min_zoom >= 14 and m.min_zoom <= p_z and m.geom && v_around
            ) as f
            cross join lateral (select st_asmvtgeom(f.geom, v_tile::box2d, 4096, 64) as geom, f.kind, f.name offset 0) as t
            where t.geom is not null
            group by f.layer
        ) as l
    );
end
$$;

comment on function core.base_tile(integer, integer, integer) is
'Returns a tile of the base map as MVT, with each layer of core.base_layers that has features there. The tile is empty if none has.';
grant execute on function core.base_tile(integer, integer, integer) to saferoute_api;
