create or replace function core.walk_maneuvers(
    p_segments core.walk_segment[], p_points point[], p_metres float8[], p_destination point, p_walk_line geometry
) returns core.maneuver[]
language plpgsql stable parallel safe security invoker
as $$
declare
    -- Omit a turn within this distance of the start or the end, because a phone cannot tell such close positions apart.
    v_near_m constant float8 := 10;
    -- A step is named after the street or path that makes up most of its first 60 m.
    v_sight_m constant float8 := 60;
    -- When the route goes straight on into another street or path, that gets an instruction only if the route follows
    -- it at least this far.
    v_least_named_m constant float8 := 30;
    v_least_unnamed_m constant float8 := 50;
    v_count constant integer := cardinality(p_segments);
    v_end constant core.walk_segment := p_segments[v_count];
    v_maneuvers core.maneuver[] := '{}';
    v_turns core.walk_bend[] := array[(1, 1, 1, null, null, null)::core.walk_bend];
    v_turn core.walk_bend;
    v_next_corner integer;
    v_way record;
    v_last core.maneuver;
    v_next core.maneuver;
    v_seen_m float8;
    v_behind_m float8;
    v_ahead_m float8;
    v_may_rename boolean;
    v_before float8;
    v_after float8;
    v_side text;
    v_angle float8;
begin
    foreach v_turn in array core.walk_bends(p_segments, p_points, p_metres) loop
        continue when v_turn.modifier = 'straight' or p_metres[v_turn.main_corner] >= p_metres[v_count + 1] - v_near_m;
        -- Give no instruction at a bend that has no side street and stays on the same street, unless it is a U-turn.
        for v_n in v_turn.first_corner..v_turn.last_corner loop
            if p_segments[v_n].side_bearings is not null or v_turn.modifier = 'uturn'
                or p_segments[v_turn.first_corner - 1].name is distinct from p_segments[v_turn.last_corner].name then
                v_turns := v_turns || v_turn;
                exit;
            end if;
        end loop;
    end loop;

    for v_number in 1..cardinality(v_turns) loop
        -- If there is a turn right after the start, skip the start. The departure instruction then gives the direction
        -- after that turn.
        continue when p_metres[v_turns[v_number + 1].main_corner] <= p_metres[1] + v_near_m;
        v_turn := v_turns[v_number];
        v_next_corner := coalesce(v_turns[v_number + 1].first_corner, v_count + 1);
        v_seen_m := least(v_sight_m, p_metres[v_next_corner] - p_metres[v_turn.last_corner]);
        v_way := core.main_way(p_segments, p_metres, v_turn.last_corner, p_metres[v_turn.last_corner] + v_seen_m);
        v_next := (
            v_turn.main_corner, 'turn', v_turn.modifier, v_turn.bearing_before, v_turn.bearing_after, v_way.name, v_way.kind, null, null)::core.maneuver;
        if v_last.type is null then
            v_next := (
                1, 'depart', null, 0, core.bearing_along(p_points, p_metres, v_turn.last_corner, v_seen_m),
                v_way.name, v_way.kind, null, null)::core.maneuver;
        elsif v_way.name = v_last.name then
            v_next.type := 'continue';
        end if;
        v_maneuvers := v_maneuvers || v_next;
        v_last := v_next;

        -- Between this turn and the next, the route goes straight on. Check that part for forks and for changes of
        -- street, which also need an instruction.
        for v_n in v_turn.main_corner + 1..v_next_corner - 1 loop
            continue when p_segments[v_n].fork_bearings is null and p_segments[v_n].name is not distinct from v_last.name;
            v_behind_m := least(2 * v_near_m, p_metres[v_n] - p_metres[greatest(v_last.segment, v_turn.main_corner)]);
            v_ahead_m := least(2 * v_near_m, p_metres[v_next_corner] - p_metres[v_n]);
            -- Near a turn, and on the same street, only a fork gets an instruction.
            v_may_rename := p_metres[v_n] >= p_metres[v_turn.last_corner] + 2 * v_near_m and least(v_behind_m, v_ahead_m) = 2 * v_near_m
                and p_segments[v_n].name is distinct from v_last.name;
            continue when v_n < v_turn.last_corner or least(v_behind_m, v_ahead_m) < v_near_m
                or p_segments[v_n].fork_bearings is null and not v_may_rename;
            v_side := null;
            if p_segments[v_n].fork_bearings is not null then
                v_side := core.fork_side(
                    p_segments[v_n - 1], p_segments[v_n], core.bearing_along(p_points, p_metres, v_n, -v_behind_m),
                    core.bearing_ahead(p_segments, p_points, p_metres, v_n, v_ahead_m), p_walk_line);
            end if;
            continue when v_side is null and not v_may_rename;
            v_way := core.main_way(p_segments, p_metres, v_n, least(p_metres[v_n] + v_sight_m, p_metres[v_next_corner]));
            continue when v_way.name is distinct from p_segments[v_n].name
                or v_side is null and v_way.metres < (case when v_way.name is null then v_least_unnamed_m else v_least_named_m end);
            v_before := core.bearing_along(p_points, p_metres, v_n, -v_behind_m);
            v_after := core.bearing_ahead(p_segments, p_points, p_metres, v_n, v_ahead_m);
            v_next := (
                v_n, case when v_side is null then 'new name' else 'fork' end, coalesce('slight ' || v_side, 'straight'),
                v_before, v_after, v_way.name, v_way.kind, null, null)::core.maneuver;
            v_maneuvers := v_maneuvers || v_next;
            v_last := v_next;
        end loop;
    end loop;

    v_next := (
        v_count + 1, 'arrive', null, core.bearing_along(p_points, p_metres, v_count + 1, -2 * v_near_m), 0,
        v_last.name, v_last.kind, null, null)::core.maneuver;
    v_angle := core.turn_angle(v_next.bearing_before, core.bearing(v_end.to_at, p_destination));
    if v_end.length_m > 0 and core.metres_apart(v_end.to_at::geometry, p_destination::geometry) >= 5 and abs(v_angle) between 45 and 135 then
        v_next.modifier := case when v_angle < 0 then 'left' else 'right' end;
    end if;
    return v_maneuvers || v_next;
end
$$;

comment on function core.walk_maneuvers(core.walk_segment[], point[], float8[], point, geometry) is
'Returns the maneuvers along some segments, from depart to arrive, without regard to roundabouts. p_points are the points of their line, and p_metres are the distances of those points along the walk. p_destination is the requested position, before snapping, and p_walk_line is the whole walk. docs/reference/navigation.md lists what counts as a maneuver.';
grant execute on function core.walk_maneuvers(core.walk_segment[], point[], float8[], point, geometry) to saferoute_api;
