create or replace function core.ring_borders(p_segments core.walk_segment[], p_metres float8[]) returns integer[]
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- As in core.walk_maneuvers, a phone cannot tell closer positions apart.
    v_near_m constant float8 := 10;
    v_count constant integer := cardinality(p_segments);
    v_borders integer[] := '{}';
begin
    for v_n in 2..v_count loop
        continue when p_segments[v_n].passage is not distinct from p_segments[v_n - 1].passage;
        if p_segments[v_n].passage = 'roundabout' and p_metres[v_count + 1] - p_metres[v_n] > v_near_m
            or p_segments[v_n - 1].passage = 'roundabout' and p_metres[v_n] - p_metres[1] > v_near_m then
            v_borders := v_borders || v_n;
        end if;
    end loop;
    return v_borders;
end
$$;

comment on function core.ring_borders(core.walk_segment[], float8[]) is
'Returns the segments at whose start a walk enters or leaves a roundabout, except within its first or last metres.';
grant execute on function core.ring_borders(core.walk_segment[], float8[]) to saferoute_api;
