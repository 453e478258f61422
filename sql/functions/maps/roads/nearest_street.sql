create or replace function core.nearest_street(
    p_city core.cities,
    p_position geometry,
    p_component integer default null,
    p_when core.time_window default null,
    p_prefers_ground boolean default true,
    p_heeds_barriers boolean default false,
    p_building_m geometry default null,
    out edge_id bigint,
    out fraction float8,
    out distance_m float8,
    out component integer,
    out at_m geometry,
    out obstacle text
)
language plpgsql stable parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
set enable_sort = 'off'
set enable_seqscan = 'off'
set enable_bitmapscan = 'off'
as $$
declare
    v_reach_m constant float8 := 300;
    v_detour_m constant float8 := 30;
    -- Treat bridges and tunnels as this much farther away, because a position has no height and most people are on the
    -- ground. The bridge penalty is small, so that somebody in the middle of a long bridge is still placed on it.
    v_bridge_m constant float8 := 40;
    v_tunnel_m constant float8 := 150;
    -- A fence may have a gate that the map lacks, so it does not rule a way out, as water and rails do.
    v_fence_m constant float8 := 150;
    -- Every way is separated from a fenced yard. Give up after this many, because a city centre has thousands in reach.
    v_tries_left integer := 40;
    v_read_m float8 := 0; -- The barriers within this distance have been read.
    v_barrier record;
    v_fences geometry[];
    v_obstacles geometry[];
    v_step geometry;
    v_barriers_m float8;
    v_is_cut_off boolean;
    v_at constant geometry := st_transform(p_position, p_city.utm_srid);
    v_point constant point := v_at::point;
    -- Limit the index scan to this box, so that it need not compute the distance to most entries.
    v_around constant box := box(v_point - point(v_reach_m, v_reach_m), v_point + point(v_reach_m, v_reach_m));
    v_nearest_first refcursor;
    v_edge_id bigint;
    v_component integer;
    v_box_distance_m float8;
    v_line geometry;
    v_distance_m float8;
    v_level smallint;
    v_is_private boolean;
    v_score_m float8;
    v_best_m float8 := 'infinity';
    v_nearest geometry;
begin
    -- Use a cursor, because the loop usually needs only the first few rows. This function disables sorting, so that the
    -- index is always scanned outwards from the position, however many links there are. It also forces generic plans,
    -- because planning these queries takes longer than running them.
    open v_nearest_first for
        select l.edge_id, l.component, l.bounds <-> v_point from core.road_links as l
        where l.city_id = p_city.city_id and l.bounds && v_around order by l.bounds <-> v_point;
    -- An edge's bounding box is never farther away than the edge itself, so the search can stop at the first box that
    -- is farther away than the best edge so far. Each edge's geometry is fetched separately, because a join transformed
    -- hundreds of geometries and took 8 ms.
    loop
        fetch v_nearest_first into v_edge_id, v_component, v_box_distance_m;
        exit when not found or v_tries_left = 0 or v_box_distance_m >= least(v_best_m, v_reach_m);
        continue when v_component <> p_component;
        select core.line_in_metres(e.geom, p_city.utm_srid), e.level, e.privacy = 'way' into strict v_line, v_level, v_is_private
        from core.road_edges as e
        where e.edge_id = v_edge_id;
        v_distance_m := st_distance(v_line, v_at);
        v_barriers_m := 0;
        -- Somebody at the mouth of a private drive is more likely on the sidewalk, and must not pass for a resident.
        v_score_m := v_distance_m + case when v_is_private then 8 else 0 end
        + case when not p_prefers_ground or v_level = 0 then 0 when v_level > 0 then v_bridge_m else v_tunnel_m end;
        if p_when is not null and v_score_m < v_best_m then
            perform from core.road_closures as c where c.edge_id = v_edge_id and c.month = p_when.month and c.closed && p_when.minutes;
            v_score_m := v_score_m + case when found then v_detour_m else 0 end;
        end if;
        if p_heeds_barriers and v_score_m < v_best_m and v_distance_m < v_reach_m
            and v_distance_m > (case when v_level > 0 then 10 else 2 end) then
            if v_distance_m > v_read_m then
                v_read_m := v_distance_m + 5;
                v_fences := null;
                v_obstacles := null;
                for v_barrier in select b.* from core.barriers as b where b.line_m && st_expand(v_at, v_read_m) loop
                    continue when v_barrier.city_id <> p_city.city_id;
                    if v_barrier.kind = 'fence' then
                        v_fences := array_append(v_fences, v_barrier.line_m);
                    else
                        v_obstacles := array_append(v_obstacles, v_barrier.line_m);
                    end if;
                end loop;
            end if;
            if num_nonnulls(v_fences, v_obstacles, p_building_m) > 0 then
                -- Leave out half a metre at each end, because doors and ways are often drawn on a wall.
                v_step := st_linesubstring(st_shortestline(v_at, v_line), 0.5 / v_distance_m, 1 - 0.5 / v_distance_m);
                v_barriers_m := case
                    when st_distance(st_collect(v_obstacles), v_step) < 0.01 then v_reach_m
                    when st_distance(st_collect(v_fences), v_step) < 0.01 then case
                        -- The way round a long fence is longer still, unless the position only drifted across it.
                        when p_building_m is null and v_distance_m > 10
                            then least(v_reach_m, greatest(v_fence_m, st_length(st_collect(v_fences)) / 2))
                        else v_fence_m
                    end
                    else 0
                end + case when core.leads_through(v_step, p_building_m) then v_fence_m else 0 end;
                v_score_m := v_score_m + v_barriers_m;
                v_tries_left := v_tries_left - (v_barriers_m > 0)::integer;
            end if;
        end if;
        if v_distance_m < v_reach_m and v_score_m < v_best_m then
            v_best_m := v_score_m;
            edge_id := v_edge_id;
            distance_m := v_distance_m;
            component := v_component;
            v_nearest := v_line;
            v_is_cut_off := v_barriers_m > 0;
        end if;
    end loop;
    close v_nearest_first;
    fraction := st_linelocatepoint(v_nearest, v_at);
    at_m := st_closestpoint(v_nearest, v_at);
    if v_is_cut_off then
        obstacle := core.barrier_between(p_city.city_id, v_at, at_m);
    end if;
end
$$;

comment on function core.nearest_street(core.cities, geometry, integer, core.time_window, boolean, boolean, geometry) is
'Find the street nearest to p_position (EPSG:4326), and the nearest point on it as a fraction of the edge''s length from its source vertex. Returns nulls if no street is within 300 m. p_component restricts the search to one connected component of the street network. Edges that are closed during p_when count as 30 m farther away. With p_prefers_ground, bridges count as 40 m and tunnels as 150 m farther away. With p_heeds_barriers, a way behind a fence or behind p_building_m counts as 150 m farther away, and one behind a long fence or another barrier as up to 300 m. If such a way is taken all the same, obstacle is the kind of the barrier. p_building_m and the nearest point at_m are in the city''s UTM zone.';
grant execute on function core.nearest_street(core.cities, geometry, integer, core.time_window, boolean, boolean, geometry)
to saferoute_api, saferoute_live, saferoute_tasks;
