create or replace function core.walk_segments(
    p_pieces core.walk_piece[], p_crossings core.road_crossing[],
    out segments core.walk_segment[], out points point[], out metres float8[], out ends geometry[]
)
language plpgsql stable parallel safe security invoker
-- Force index scans, because the cached plan may have been made while the table was still small.
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    -- core.fork_side accepts no way that turns off by more than this.
    v_widest_fork constant float8 := 55;
    v_piece record;
    v_previous_edge_id bigint;
    v_sides integer[];
    v_side integer;
    v_fork_bearings float8[];
    v_fork_edge_ids bigint[];
    v_count integer;
    v_corners geometry[];
    v_flat_m float8[];
    v_flat_sum_m float8;
    v_from point;
    v_to point;
    v_bearing float8;
    v_length_m float8;
    v_walked_m float8 := 0;
    v_crossing core.road_crossing;
    v_crossings core.road_crossing[] := coalesce(p_crossings, '{}');
    v_kinds text[];
    v_at integer;
begin
    segments := '{}';
    for v_piece in
        select p.*, j.edge_ids, j.bearings
        from unnest(p_pieces) with ordinality as p
        left join core.road_junctions as j on j.vertex_id = p.vertex_id
        order by p.ordinality
    loop
        -- An upgrade fills core.road_junctions after it has installed this function. Until then, assume a junction at
        -- every vertex, because a needless instruction is better than a missing one.
        if v_piece.edge_ids is null and v_piece.vertex_id is not null then
            v_sides := '{}';
        end if;
        for v_n in 1..coalesce(cardinality(v_piece.edge_ids), 0) loop
            if v_piece.edge_ids[v_n] not in (v_piece.edge_id, v_previous_edge_id) then
                v_side := core.whole_bearing(v_piece.bearings[v_n]);
                v_sides := core.with_bearing(v_sides, v_side);
                if abs(core.turn_angle(v_bearing, v_piece.bearings[v_n])) < v_widest_fork then
                    v_fork_bearings := v_fork_bearings || v_piece.bearings[v_n];
                    v_fork_edge_ids := v_fork_edge_ids || v_piece.edge_ids[v_n];
                end if;
            end if;
        end loop;
        v_previous_edge_id := v_piece.edge_id;
        v_kinds := v_kinds || v_piece.kind;

        v_corners[1] := st_startpoint(v_piece.geom);
        v_flat_sum_m := 0;
        v_count := st_npoints(v_piece.geom);
        for v_n in 2..v_count loop
            v_corners[v_n] := st_pointn(v_piece.geom, v_n);
            v_flat_m[v_n] := case when v_count = 2 then v_piece.length_m else core.metres_apart(v_corners[v_n - 1], v_corners[v_n]) end;
            v_flat_sum_m := v_flat_sum_m + v_flat_m[v_n];
        end loop;
        v_to := v_corners[1]::point;
        for v_n in 2..v_count loop
            v_from := v_to;
            v_to := v_corners[v_n]::point;
            if v_flat_m[v_n] > 0.001::float8 then
                -- Divide the edge's spheroid length among its segments, so that they add up to the walk's length_m.
                v_length_m := v_piece.length_m * v_flat_m[v_n] / v_flat_sum_m;
                v_bearing := core.bearing(v_from, v_to);
                segments := segments || (
                    v_from, v_to, v_walked_m, v_length_m, v_piece.name, v_piece.kind, v_piece.risk, v_piece.isolation,
                    v_sides, v_fork_bearings, null, null, v_piece.is_fast, v_fork_edge_ids, v_bearing, v_piece.privacy,
                    case when v_n = 2 or v_piece.passage not like 'lift%' then v_piece.passage end
                )::core.walk_segment;
                points := points || v_from;
                metres := metres || v_walked_m;
                ends := ends || v_corners[v_n];
                v_walked_m := v_walked_m + v_length_m;
            end if;
            if v_sides is not null then
                v_sides := null;
                v_fork_bearings := null;
                v_fork_edge_ids := null;
            end if;
        end loop;
    end loop;
    points := points || v_to;
    metres := metres || v_walked_m;

    if p_crossings is not null and v_kinds && '{trunk,primary,secondary}' then
        v_crossings := core.with_road_crossings(v_crossings, p_pieces);
    end if;
    if 'sidewalk' = any(v_kinds) then
        v_crossings := core.with_sidewalk_crossings(v_crossings, p_pieces);
    end if;
    foreach v_crossing in array v_crossings loop
        -- Allow for rounding errors: a crossing lies at the start of a segment.
        v_at := width_bucket(v_crossing.at_m + 0.2, metres);
        continue when v_at > cardinality(segments);
        segments[v_at].crossing := v_crossing.crossing;
        segments[v_at].crossed_road := v_crossing.road;
    end loop;
end
$$;

comment on function core.walk_segments(core.walk_piece[], core.road_crossing[]) is
'Returns the segments of a walk in walking order, with the ways that branch off at each junction. Their lengths add up to the walk''s, and a walk of no length has none. points are the points of the walk''s line, metres are their distances along it, and ends holds the end of each segment (EPSG:4326).';
grant execute on function core.walk_segments(core.walk_piece[], core.road_crossing[]) to saferoute_api;
