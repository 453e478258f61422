create or replace function core.walk_bends(p_segments core.walk_segment[], p_points point[], p_metres float8[])
returns core.walk_bend[]
language plpgsql immutable parallel safe security invoker
as $$
declare
    -- Two corners form one bend if the walk between them is no longer than an ordinary street crossing.
    v_short_m constant float8 := 20;
    -- A bend is at most this wide, so that the walker can see all of it from its start.
    v_widest_bend_m constant float8 := 25;
    -- On paths, corners must be closer together to form one bend, because a walker who misses a wider sidestep ends up
    -- on another path.
    v_widest_path_jog_m constant float8 := 16;
    -- Crossing to the other side of the same street counts as one bend if the street is at most this wide (an avenue).
    v_widest_street_m constant float8 := 40;
    v_far_m constant float8 := 60;
    v_corners integer[] := '{}';
    v_angles float8[] := '{}';
    -- Each bend is a run of consecutive entries of v_corners. At the index of a bend's first corner, this array holds
    -- the index of its last corner, and vice versa.
    v_other_end integer[];
    v_angle float8;
    v_gaps_m float8[];
    v_gap record;
    v_bend core.walk_bend;
    v_bends core.walk_bend[] := '{}';
    v_main integer;
    v_first integer;
    v_last integer;
    v_width_m float8;
    v_before core.walk_segment;
    v_after core.walk_segment;
    v_is_straight boolean;
    v_far_before float8;
    v_far_after float8;
    v_drifts_from float8;
begin
    for v_n in 2..cardinality(p_segments) loop
        continue when abs(p_segments[v_n].bearing - p_segments[v_n - 1].bearing) not between 10 and 350;
        -- Measure the angle again over 8 m before and after the point. This detects a rounded corner and ignores small
        -- wobbles in the map.
        v_angle := core.bearing_ahead(p_segments, p_points, p_metres, v_n, 8) - core.bearing_behind(p_segments, p_points, p_metres, v_n, 8);
        v_angle := core.turn_angle(0, v_angle);
        continue when abs(v_angle) < 25;
        v_gaps_m := v_gaps_m || p_metres[v_n] - p_metres[v_corners[cardinality(v_corners)]];
        v_corners := v_corners || v_n;
        v_other_end := v_other_end || cardinality(v_corners);
        v_angles := v_angles || v_angle;
    end loop;

    -- Merge neighbouring corners into bends, the closest pair first.
    for v_gap in
        select g.n::integer, g.metres
        from unnest(v_gaps_m[2:]) with ordinality as g (metres, n)
        where g.metres <= v_widest_street_m
        order by g.metres, g.n
    loop
        v_first := v_other_end[v_gap.n];
        v_last := v_other_end[v_gap.n + 1];
        v_bend.first_corner := v_corners[v_first];
        v_bend.last_corner := v_corners[v_last];
        v_width_m := core.metres_apart(p_points[v_bend.first_corner]::geometry, p_points[v_bend.last_corner]::geometry);
        v_angle := core.bearing_ahead(p_segments, p_points, p_metres, v_bend.last_corner, v_short_m)
            - core.bearing_behind(p_segments, p_points, p_metres, v_bend.first_corner, v_short_m);
        v_angle := abs(core.turn_angle(0, v_angle));
        v_before := p_segments[v_bend.first_corner - 1];
        v_after := p_segments[v_bend.last_corner];
        v_is_straight := core.turn_modifier(v_angle) = 'straight';
        if (case
            -- Do not merge two turns to the same side into a U-turn, unless they are under 5 m apart. The instruction
            -- "turn around" would send the walker back the way they came.
            when v_angle >= 130 then v_width_m < 5
            when v_is_straight and array[v_before.kind, v_after.kind] <@ '{footway,path,track,steps}'
                then v_gap.metres <= v_widest_path_jog_m and v_width_m <= v_widest_bend_m
            when v_is_straight and v_before.name = v_after.name then v_width_m <= v_widest_street_m
            else v_gap.metres <= v_short_m and v_width_m <= v_widest_bend_m
        end) then
            v_other_end[v_first] := v_last;
            v_other_end[v_last] := v_first;
        end if;
    end loop;

    v_first := 1;
    while v_first <= cardinality(v_corners) loop
        v_last := v_other_end[v_first];
        v_bend.first_corner := v_corners[v_first];
        v_bend.last_corner := v_corners[v_last];
        -- Measure the bearings before and after the bend over a stretch that ends at the neighbouring bends, if those
        -- are close.
        v_bend.bearing_before := core.bearing_along(
            p_points, p_metres, v_bend.first_corner, -least(v_short_m, p_metres[v_bend.first_corner] - p_metres[v_corners[v_first - 1]]));
        v_bend.bearing_after := core.bearing_ahead(
            p_segments, p_points, p_metres, v_bend.last_corner, least(v_short_m, p_metres[v_corners[v_last + 1]] - p_metres[v_bend.last_corner]));
        -- Streets often curve into a large junction and out again. Do not count such a slight bend as a turn if the
        -- route is straight when measured over 60 m on each side.
        v_angle := core.turn_angle(v_bend.bearing_before, v_bend.bearing_after);
        if core.turn_modifier(v_angle) like 'slight %' then
            v_far_before := core.bearing_along(p_points, p_metres, v_bend.first_corner, -v_far_m);
            v_far_after := core.bearing_along(p_points, p_metres, v_bend.last_corner, v_far_m);
            if abs(core.turn_angle(v_far_before, v_far_after)) < 25 and p_segments[v_bend.last_corner].name is not null
                and greatest(abs(core.turn_angle(v_far_before, v_bend.bearing_before)), abs(core.turn_angle(v_far_after, v_bend.bearing_after))) < 30 then
                v_bend.bearing_before := v_far_before;
                v_bend.bearing_after := v_far_after;
                v_angle := core.turn_angle(v_bend.bearing_before, v_bend.bearing_after);
            end if;
        end if;
        -- If a gentle bend closely follows other gentle bends, measure its angle from the bearing before the first of
        -- them, because together they can add up to a turn.
        if core.turn_modifier(v_angle) = 'straight'
            and p_metres[v_bend.first_corner] - p_metres[v_corners[v_first - 1]] <= v_widest_street_m then
            v_bend.bearing_before := coalesce(v_drifts_from, v_bend.bearing_before);
        end if;
        v_angle := core.turn_angle(v_bend.bearing_before, v_bend.bearing_after);
        v_bend.modifier := core.turn_modifier(v_angle);
        v_drifts_from := case when v_bend.modifier = 'straight' then v_bend.bearing_before end;
        v_main := v_first;
        for v_n in v_first + 1..v_last loop
            if (v_angles[v_n] - v_angles[v_main]) * v_angle > 0 then
                v_main := v_n;
            end if;
        end loop;
        v_bend.main_corner := v_corners[v_main];
        v_bends := v_bends || v_bend;
        v_first := v_last + 1;
    end loop;
    return v_bends;
end
$$;

comment on function core.walk_bends(core.walk_segment[], point[], float8[]) is
'Returns the places where a route changes direction. Corners that follow each other closely are merged into one bend, so that a short sidestep or a street crossing does not count as a turn. p_points are the points of the route''s line, and p_metres are their distances along it.';
grant execute on function core.walk_bends(core.walk_segment[], point[], float8[]) to saferoute_api;
