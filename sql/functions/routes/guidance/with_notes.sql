create or replace function core.with_notes(p_maneuvers core.maneuver[], p_segments core.walk_segment[], p_points point[], p_metres float8[])
returns core.maneuver[]
language plpgsql immutable parallel safe security invoker
as $$
declare
    -- A note this close to a maneuver joins its instruction, because there is no time to speak two.
    v_near_m constant float8 := 15;
    -- Flights of steps with a landing of up to this length between them are announced once.
    v_landing_m constant float8 := 25;
    v_sight_m constant float8 := 60;
    v_found core.maneuver[] := p_maneuvers;
    v_note record;
    v_way record;
    v_at integer := 1;
    v_last core.maneuver;
    v_next core.maneuver;
    v_noted integer[];
begin
    for v_n in 1..cardinality(p_segments) loop
        if coalesce(p_segments[v_n].crossing, p_segments[v_n].privacy, p_segments[v_n].passage) is not null
            or p_segments[v_n].kind in ('steps', 'tunnel') then
            v_noted := v_noted || v_n;
        end if;
    end loop;
    if v_noted is null then
        return p_maneuvers;
    end if;
    for v_note in
        select k.segment, k.kind, jsonb_build_array(jsonb_build_object('phrase', 'take ' || k.kind)) as note
        from (
            select n as segment, w.kind,
                p_metres[n] - lag(p_metres[case when w.kind like 'lift%' then n else n + 1 end])
                over (partition by w.kind order by n) as gap_m
            from unnest(v_noted) as n
            cross join lateral unnest(array[
                p_segments[n].passage, case when p_segments[n].kind in ('steps', 'tunnel') then p_segments[n].kind end
            ]) as w (kind)
            where w.kind <> 'roundabout' and p_segments[n].length_m > 0
        ) as k
        where k.gap_m is null or k.gap_m > v_landing_m
        union all
        select n, null, jsonb_build_array(jsonb_build_object(
            'phrase', case p_segments[n].crossing when 'forbidden' then 'cross without a crossing' else 'cross' end,
            'road', p_segments[n].crossed_road))
        from unnest(v_noted) as n
        where p_segments[n].crossing is not null
        union all
        select n, 'private', jsonb_build_array(jsonb_build_object('phrase', 'private ' || p_segments[n].privacy))
        from unnest(v_noted) as n
        where p_segments[n].privacy is not null and p_segments[n - 1].privacy is distinct from p_segments[n].privacy
        order by 1, 2 nulls first
    loop
        while v_found[v_at + 1].segment <= v_note.segment loop
            v_at := v_at + 1;
        end loop;
        v_last := v_found[v_at];
        v_next := v_found[v_at + 1];
        -- An instruction such as "Turn left onto the steps" needs no note.
        continue when v_last.type <> 'notification' and v_last.kind = v_note.kind
                and p_metres[v_note.segment] - p_metres[v_last.segment] <= v_near_m
            or v_next.type <> 'arrive' and v_next.kind = v_note.kind and p_metres[v_next.segment] - p_metres[v_note.segment] <= v_near_m;
        -- She crosses the road, or rides the lift, before she turns.
        if (v_note.kind is null or v_note.kind like 'lift%') and v_note.segment = v_last.segment
            and v_last.type not in ('depart', 'notification') then
            v_last.notes_before := coalesce(v_last.notes_before, '[]') || v_note.note;
            v_found[v_at] := v_last;
        elsif p_metres[v_note.segment] - p_metres[v_last.segment] <= v_near_m then
            v_last.notes_after := coalesce(v_last.notes_after, '[]') || v_note.note;
            v_found[v_at] := v_last;
        elsif p_metres[v_next.segment] - p_metres[v_note.segment] <= v_near_m and v_next.type <> 'arrive' then
            v_next.notes_before := coalesce(v_next.notes_before, '[]') || v_note.note;
            v_found[v_at + 1] := v_next;
        else
            v_way := core.main_way(p_segments, p_metres, v_note.segment, least(p_metres[v_note.segment] + v_sight_m, p_metres[v_next.segment]));
            v_found := v_found[:v_at] || (
                v_note.segment, 'notification', 'straight', core.bearing_along(p_points, p_metres, v_note.segment, -v_near_m),
                core.bearing_along(p_points, p_metres, v_note.segment, v_near_m), v_way.name, v_way.kind, null, v_note.note
            )::core.maneuver || v_found[v_at + 1:];
        end if;
    end loop;
    return v_found;
end
$$;

comment on function core.with_notes(core.maneuver[], core.walk_segment[], point[], float8[]) is
'Adds every crossing, flight of steps, lift or other core.passage, underpass, private way and private gate to the maneuvers of a leg. Each becomes a note of a nearby maneuver, or else a maneuver of the type notification. p_points are the points of the leg''s line, and p_metres are their distances along it.';
grant execute on function core.with_notes(core.maneuver[], core.walk_segment[], point[], float8[]) to saferoute_api;
