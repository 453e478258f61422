create or replace function core.local_tile(p_z integer, p_x integer, p_y integer) returns bytea
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_box constant geometry := core.tile_box(p_z, p_x, p_y);
    -- The margin keeps a symbol near the border whole.
    v_around constant geometry := st_expand(v_box, (st_xmax(v_box) - st_xmin(v_box)) / 64);
    v_tile constant box2d := st_tileenvelope(p_z, p_x, p_y);
begin
    -- A tile is cached for ever, so it has every closure with its times, and the map chooses those that apply.
    return (
        select coalesce(st_asmvt(t, 'local', 4096, 'geom'), '')
        from (
            select
                st_asmvtgeom(st_transform(s.geom, 3857), v_tile, 4096, 64) as geom,
                case l.kind when 'help' then 'help_point' else 'closure' end as kind,
                f.name,
                extract(epoch from f.starts_at)::bigint as starts_at,
                extract(epoch from f.ends_at)::bigint as ends_at,
                f.closed_hours,
                f.opening_hours
            from core.cities as c
            inner join core.local_layers as l on c.city_id = l.city_id
            inner join core.local_features as f on l.layer_id = f.layer_id
            cross join
                lateral (
                    select f.geom
                    where l.kind = 'help'
                    union all
                    -- Draw the ways that routes avoid. The council's own shape may be a point beside them.
                    select st_linemerge(st_collect(e.geom)) as geom
                    from core.road_edges as e
                    where e.edge_id = any(array(
                        select r.edge_id from core.road_closures as r
                        where r.feature_id = f.feature_id
                    ))
                ) as s
            where
                -- A help point may stand beyond the city's outermost way.
                c.walkable_bounds && core.expand_metres(v_around, 1000)
                and l.kind in ('closures', 'help') and f.is_matched and s.geom && v_around
        ) as t
    );
end
$$;

comment on function core.local_tile(integer, integer, integer) is
'Returns an MVT tile with the ways that local layers close, and their help points. It is empty if there are none.';
grant execute on function core.local_tile(integer, integer, integer) to saferoute_api;
