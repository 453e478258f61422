create or replace function core.leg_maneuvers(
    p_segments core.walk_segment[], p_points point[], p_metres float8[], p_destination point, p_walk_line geometry
) returns core.maneuver[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_borders constant integer[] := 1 || core.ring_borders(p_segments, p_metres) || cardinality(p_segments) + 1;
    v_maneuvers core.maneuver[] := '{}';
    v_own core.maneuver[];
    v_next core.maneuver;
    v_first integer;
    v_middle integer;
    v_end integer;
    v_is_ring boolean;
    v_was_ring boolean;
begin
    if cardinality(v_borders) = 2 and p_segments[1].passage is distinct from 'roundabout' then
        v_maneuvers := core.walk_maneuvers(p_segments, p_points, p_metres, p_destination, p_walk_line);
        return core.with_notes(v_maneuvers, p_segments, p_points, p_metres);
    end if;
    -- Describe the stretches between the borders separately, so that no curve of a ring counts as a turn.
    for v_n in 1..cardinality(v_borders) - 1 loop
        v_first := v_borders[v_n];
        v_end := v_borders[v_n + 1];
        v_middle := width_bucket((p_metres[v_first] + p_metres[v_end]) / 2, p_metres);
        v_is_ring := p_segments[v_middle].passage is not distinct from 'roundabout';
        v_own := core.walk_maneuvers(
            p_segments[v_first:v_end - 1], p_points[v_first:v_end], p_metres[v_first:v_end],
            p_destination, p_walk_line);
        foreach v_next in array v_own loop
            v_next.segment := v_next.segment + v_first - 1;
            if v_is_ring and v_next.name is null then
                v_next.kind := 'roundabout';
            end if;
            if v_next.type = 'arrive' then
                continue when v_end <= cardinality(p_segments);
            elsif v_next.type <> 'depart' then
                continue when v_is_ring;
            elsif v_n > 2 and v_was_ring and core.is_short_ring(p_metres[v_first] - p_metres[v_borders[v_n - 1]]) then
                v_next := core.round_the_ring(v_maneuvers[cardinality(v_maneuvers)], v_next, p_segments);
                v_maneuvers := trim_array(v_maneuvers, 1);
            elsif v_n > 1 then
                v_next.bearing_before := core.bearing_along(p_points, p_metres, v_first, -10);
                v_next.bearing_after := core.bearing_along(p_points, p_metres, v_first, 10);
                v_next.modifier := core.turn_modifier(core.turn_angle(v_next.bearing_before, v_next.bearing_after));
                v_next.type := case v_next.modifier when 'straight' then 'new name' else 'turn' end;
            end if;
            v_maneuvers := v_maneuvers || v_next;
        end loop;
        v_was_ring := v_is_ring;
    end loop;
    return core.with_notes(v_maneuvers, p_segments, p_points, p_metres);
end
$$;

comment on function core.leg_maneuvers(core.walk_segment[], point[], float8[], point, geometry) is
'Returns the core.walk_maneuvers from one stop to the next, with their notes. A roundabout that the walk passes is one '
'maneuver at its entry, which names the way to leave by.';
grant execute on function core.leg_maneuvers(core.walk_segment[], point[], float8[], point, geometry) to saferoute_api;
