create or replace function core.needs_notice(
    p_needs core.walker_needs, p_edge_ids bigint[], p_circles circle[]
) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    v_notice text;
begin
    if p_needs.is_step_free and exists (
        select from core.road_edges as e where e.edge_id = any(p_edge_ids) and e.is_step_free_known is null
    ) then
        v_notice := 'This map needs a new import for step-free walks. Flights of steps are avoided, '
            'but stiles, raised kerbs and unfit ways are unknown.';
    end if;
    -- The caller may have swapped longitude and latitude.
    if cardinality(p_circles) < cardinality(p_needs.keep_away) then
        v_notice := concat_ws(' ', v_notice, 'A place to keep away from lies outside this map, and has no effect.');
    end if;
    return v_notice;
end
$$;

comment on function core.needs_notice(core.walker_needs, bigint[], circle[]) is
'Returns a notice if the map of these edges cannot meet a need, and otherwise null. p_circles come from '
'core.circles_on_map.';
grant execute on function core.needs_notice(core.walker_needs, bigint[], circle[]) to saferoute_api;
