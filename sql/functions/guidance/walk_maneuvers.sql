create or replace function core.walk_maneuvers(p_segments core.walk_segment[], p_destination point) returns core.maneuver[]
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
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
    v_points constant point[] := array(select s.from_at from unnest(p_segments) as s) || v_end.to_at;
    v_metres constant float8[] := array(select s.starts_m from unnest(p_segments) as s) || v_end.starts_m + v_end.length_m;
    v_maneuvers core.maneuver[] := '{}';
    v_turn record;
    v_way record;
    v_last core.maneuver;
    v_next core.maneuver;
    v_seen_m float8;
    v_behind_m float8;
    v_ahead_m float8;
    v_may_rename boolean;
    v_side text;
    v_angle float8;
begin
    for v_turn in
        with bends as (
            select b.*, core.turn_modifier(core.turn_angle(b.bearing_before, b.bearing_after)) as modifier
            from core.walk_bends(p_segments, v_points, v_metres) as b
        ),

        turns as (
            select 1 as first_corner, 1 as main_corner, 1 as last_corner, null as modifier,
                null::float8 as bearing_before, null::float8 as bearing_after
            union all
            select b.first_corner, b.main_corner, b.last_corner, b.modifier, b.bearing_before, b.bearing_after
            from bends as b
            where b.modifier <> 'straight' and v_metres[b.main_corner] < v_metres[v_count + 1] - v_near_m
                -- Give no instruction at a bend that has no side street and stays on the same street, unless it is a
                -- U-turn.
                and (b.modifier = 'uturn' or p_segments[b.first_corner - 1].name is distinct from p_segments[b.last_corner].name
                    or exists (select from unnest(p_segments[b.first_corner:b.last_corner]) as s where s.side_bearings is not null))
        )

        select t.*, lead(t.first_corner, 1, v_count + 1) over walked as next_corner,
            lead(v_metres[t.main_corner]) over walked <= v_metres[1] + v_near_m as is_replaced
        from turns as t
        window walked as (order by t.main_corner)
        order by t.main_corner
    loop
        -- If there is a turn right after the start, skip the start. The departure instruction then gives the direction
        -- after that turn.
        continue when v_turn.is_replaced;
        v_seen_m := least(v_sight_m, v_metres[v_turn.next_corner] - v_metres[v_turn.last_corner]);
        v_way := core.main_way(p_segments, v_metres, v_turn.last_corner, v_metres[v_turn.last_corner] + v_seen_m);
        v_next := (v_turn.main_corner, 'turn', v_turn.modifier, v_turn.bearing_before, v_turn.bearing_after, v_way.name, v_way.kind, null, null);
        if v_maneuvers = '{}' then
            v_next := (
                1, 'depart', null, 0, core.bearing_along(v_points, v_metres, v_turn.last_corner, v_seen_m), v_way.name, v_way.kind, null, null);
        elsif v_way.name = v_last.name then
            v_next.type := 'continue';
        end if;
        v_maneuvers := v_maneuvers || v_next;
        v_last := v_next;

        -- Between this turn and the next, the route goes straight on. Check that part for forks and for changes of
        -- street, which also need an instruction.
        for v_n in v_turn.main_corner + 1..v_turn.next_corner - 1 loop
            v_behind_m := least(2 * v_near_m, v_metres[v_n] - v_metres[greatest(v_last.segment, v_turn.main_corner)]);
            v_ahead_m := least(2 * v_near_m, v_metres[v_turn.next_corner] - v_metres[v_n]);
            -- Near a turn, and on the same street, only a fork gets an instruction.
            v_may_rename := v_metres[v_n] >= v_metres[v_turn.last_corner] + 2 * v_near_m and least(v_behind_m, v_ahead_m) = 2 * v_near_m
                and p_segments[v_n].name is distinct from v_last.name;
            continue when v_n < v_turn.last_corner or least(v_behind_m, v_ahead_m) < v_near_m
                or p_segments[v_n].fork_bearings is null and not v_may_rename;
            v_way := core.main_way(p_segments, v_metres, v_n, least(v_metres[v_n] + v_sight_m, v_metres[v_turn.next_corner]));
            continue when v_way.name is distinct from p_segments[v_n].name;
            v_next := (
                v_n, 'new name', 'straight', core.bearing_along(v_points, v_metres, v_n, -v_behind_m),
                core.bearing_along(v_points, v_metres, v_n, v_ahead_m), v_way.name, v_way.kind, null, null);
            v_side := core.fork_side(p_segments[v_n - 1], p_segments[v_n], v_next.bearing_before, v_next.bearing_after);
            if v_side is not null then
                v_next.type := 'fork';
                v_next.modifier := 'slight ' || v_side;
            elsif not v_may_rename
                or v_way.metres < (case when v_way.name is null then v_least_unnamed_m else v_least_named_m end) then
                continue;
            end if;
            v_maneuvers := v_maneuvers || v_next;
            v_last := v_next;
        end loop;
    end loop;

    v_next := (v_count + 1, 'arrive', null, core.bearing_along(v_points, v_metres, v_count + 1, -2 * v_near_m), 0, v_last.name, v_last.kind, null, null);
    v_angle := core.turn_angle(v_next.bearing_before, core.bearing(v_end.to_at, p_destination));
    if v_end.length_m > 0 and core.metres_apart(v_end.to_at::geometry, p_destination::geometry) >= 5 and abs(v_angle) between 45 and 135 then
        v_next.modifier := case when v_angle < 0 then 'left' else 'right' end;
    end if;
    return core.with_notes(v_maneuvers || v_next, p_segments, v_points, v_metres);
end
$$;

comment on function core.walk_maneuvers(core.walk_segment[], point) is
'Returns the maneuvers along the segments from one stop to the next, from depart to arrive. p_destination is the requested position, before snapping. docs/reference/navigation.md lists what counts as a maneuver.';
revoke all on function core.walk_maneuvers(core.walk_segment[], point) from public;
grant execute on function core.walk_maneuvers(core.walk_segment[], point) to saferoute_api;
