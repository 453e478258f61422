create or replace function core.risk_tile(p_z integer, p_x integer, p_y integer, p_week_hour integer) returns bytea
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set max_parallel_workers_per_gather = '0'
set jit = 'off'
as $$
declare
    v_box constant geometry := core.tile_box(p_z, p_x, p_y);
begin
    if core.shows_overview(p_z) then
        return (
            select coalesce(st_asmvt(t, 'risk', 4096, 'lines'), '')
            from core.cities as c
            cross join lateral core.overview_risk_lines(c.city_id, st_tileenvelope(p_z, p_x, p_y), p_z, p_week_hour) as t
            where c.walkable_bounds && v_box
        );
    end if;
    return (
        select coalesce(st_asmvt(t, 'risk', 4096, 'lines'), '')
        from core.cities as c
        cross join lateral core.risk_lines(c.city_id, c.utm_srid, v_box, p_z, p_week_hour) as t
        where c.walkable_bounds && v_box
    );
end
$$;

comment on function core.risk_tile(integer, integer, integer, integer) is
'Returns an MVT tile of streets with their risk (0 to 1) at p_week_hour (see core.week_hour), or the weekly mean if that is null. Streets that no source covers have no risk value. The tile is empty if there are no streets.';
grant execute on function core.risk_tile(integer, integer, integer, integer) to saferoute_api;
