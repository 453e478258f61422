create or replace function core.risk_tile(p_z integer, p_x integer, p_y integer, p_week_hour integer) returns bytea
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
begin
    -- The planner expects a few streets, and would sort thousands by colour with their lines: a hash table is quicker.
    -- So is an array of lines, compared with st_collect as an aggregate.
    return (
        -- Lines that are null are left out: asked for here, they would be made twice.
        select coalesce(st_asmvt(t, 'risk', 4096, 'lines'), '')
        from (
            -- Two digits are all that a colour shows. Streets of one colour are one feature: half the bytes.
            select core.tile_lines(st_collect(array_agg(e.geom)), v_box, p_z) as lines, round(100 * k.risk)::real / 100 as risk
            from core.road_edges as e
            left join core.known_risks(v_box, p_week_hour) as k on k.edge_id = e.edge_id
            where e.geom && v_box and (v_highways is null or e.highway = any(v_highways))
            group by 2
        ) as t
    );
end
$$;

comment on function core.risk_tile(integer, integer, integer, integer) is
'The streets of a map tile with their risk (0 to 1) at a core.week_hour, or the mean of the week if it is null, as MVT. A street has no risk where no source reports. Empty if there are no streets.';
revoke all on function core.risk_tile(integer, integer, integer, integer) from public;
grant execute on function core.risk_tile(integer, integer, integer, integer) to saferoute_api;
