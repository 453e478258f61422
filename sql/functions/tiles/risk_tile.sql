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
    return (
        select coalesce(st_asmvt(t, 'risk', 4096, 'lines'), '')
        from core.cities as c
        cross join lateral core.risk_lines(c.city_id, c.utm_srid, v_box, p_z, p_week_hour) as t
        where c.walkable_bounds && v_box
    );
end
$$;

comment on function core.risk_tile(integer, integer, integer, integer) is
'The streets of a map tile with their risk (0 to 1) at a core.week_hour, or the mean of the week if it is null, as MVT. A street has no risk where no source reports. Empty if there are no streets.';
revoke all on function core.risk_tile(integer, integer, integer, integer) from public;
grant execute on function core.risk_tile(integer, integer, integer, integer) to saferoute_api;
