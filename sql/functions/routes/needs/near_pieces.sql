create or replace function core.near_pieces(
    p_trip core.trip, p_circles circle[], p_edge_ids bigint[]
) returns core.near_piece[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    v_utm_srid constant integer := (select c.utm_srid from core.cities as c where c.city_id = p_trip.city_id);
    v_stops constant geometry := core.stop_points(p_trip);
    v_nearer_m constant float8 := 10;
    v_tolerance_m constant float8 := 0.5;
begin
    return array(
        with circles as materialized (
            select c.n, c.area, st_distance(v_stops, center(c.area)::geometry) as stop_m
            from unnest(p_circles) with ordinality as c (area, n)
        ),

        cuts as (
            select s.edge_id, unnest(array[0, s.fraction, 1]) as fraction
            from unnest(p_trip.edge_ids, p_trip.fractions) as s (edge_id, fraction)
            where s.edge_id = any(p_edge_ids)
        ),

        links as materialized (
            -- Reading an edge's line takes most of the time, and a nearly straight edge does not need it.
            select
                l.edge_id, l.source_at, l.target_at, l.length_m < (l.source_at <-> l.target_at) + 1 as is_straight
            from core.road_links as l
            where l.edge_id = any(p_edge_ids) and l.edge_id <> all(p_trip.edge_ids)
                and (select bool_or(l.bounds && core.box_around(c.area)) from circles as c)
        ),

        drawn as (
            select a.edge_id, a.fraction as begins, b.fraction as ends
            from cuts as a
            inner join cuts as b on b.edge_id = a.edge_id and b.fraction > a.fraction
            union
            select l.edge_id, 0 as begins, 1 as ends from links as l where not l.is_straight
        ),

        segments as materialized (
            select d.edge_id, d.begins, d.ends, st_startpoint(g.geom)::point as a, st_endpoint(g.geom)::point as b
            from drawn as d
            cross join lateral st_dumpsegments((
                -- A stop's edge stays exact, because its pieces decide whether a walk touches a barred circle.
                select case
                    when d.edge_id = any(p_trip.edge_ids)
                        then st_linesubstring(core.line_in_metres(e.geom, v_utm_srid), d.begins, d.ends)
                    else st_simplify(core.line_in_metres(e.geom, v_utm_srid), v_tolerance_m, true)
                end
                from core.road_edges as e
                where e.edge_id = d.edge_id
            )) as g
            union all
            select l.edge_id, 0 as begins, 1 as ends, l.source_at, l.target_at from links as l where l.is_straight
        ),

        parts as (
            select
                s.edge_id, s.begins, s.ends, sum(i.surcharge_m) as surcharge_m, sum(i.inside_m) as inside_m,
                bool_or(c.stop_m > radius(c.area) and i.inside_m is not null) as is_barred,
                min(i.nearest_m - c.stop_m) < -v_nearer_m as is_nearer
            from segments as s
            cross join circles as c
            left join lateral core.segment_in_circle(s.a, s.b, c.area) as i on true
            group by s.edge_id, s.begins, s.ends, c.n
        )

        select (
            p.edge_id, p.begins, p.ends, case when not bool_or(p.is_barred) then coalesce(sum(p.surcharge_m), 0) end,
            max(p.inside_m), bool_or(p.is_nearer)
        )::core.near_piece
        from parts as p
        group by p.edge_id, p.begins, p.ends
    );
end
$$;

comment on function core.near_pieces(core.trip, circle[], bigint[]) is
'Measures those of these edges that are near a circle (metres of the UTM zone). An edge on which a stop lies gives one '
'piece for each part that a walk may use.';
grant execute on function core.near_pieces(core.trip, circle[], bigint[]) to saferoute_api;
