create or replace function core.barrier_between(p_city_id integer, p_from_m geometry, p_to_m geometry) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set enable_bitmapscan = 'off'
as $$
declare
    v_share constant float8 := 0.5 / greatest(st_distance(p_from_m, p_to_m), 1);
    -- Leave out half a metre at each end, because doors and ways are often drawn on a wall.
    v_step constant geometry := st_linesubstring(st_makeline(p_from_m, p_to_m), v_share, 1 - v_share);
    v_kind text;
    v_barrier record;
begin
    for v_barrier in select b.* from core.barriers as b where b.line_m && v_step loop
        continue when v_barrier.city_id <> p_city_id;
        continue when st_distance(v_barrier.line_m, v_step) >= 0.01;
        v_kind := v_barrier.kind;
        exit when v_kind <> 'fence';
    end loop;
    return v_kind;
end
$$;

comment on function core.barrier_between(integer, geometry, geometry) is
'Returns the kind of the barrier between two points in the city''s UTM zone, or null. Any other kind comes before a fence.';
grant execute on function core.barrier_between(integer, geometry, geometry) to saferoute_api, saferoute_tasks;
