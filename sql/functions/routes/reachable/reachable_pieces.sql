create or replace function core.reachable_pieces(
    p_city core.cities, p_edge_id bigint, p_fraction float8, p_minutes float8, p_at timestamptz, p_is_dark boolean,
    p_needs core.walker_needs, p_circles circle[]
)
returns table (edge_id bigint, begins float8, ends float8, length_m float8, risk float8, is_known boolean, starts_m float8, chord lseg)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set max_parallel_workers_per_gather = '0'
set enable_mergejoin = 'off'
set jit = 'off'
as $$
declare
    v_reach_m constant float8 := p_minutes * 60 * coalesce(p_needs.speed_mps, core.walking_speed());
    v_at constant point := core.link_point(p_edge_id, p_fraction);
    v_bounds constant box := box(v_at + point(v_reach_m, v_reach_m), v_at - point(v_reach_m, v_reach_m));
    v_estate constant integer := (select coalesce(l.estate, 0) from core.road_links as l where l.edge_id = p_edge_id);
    v_barred constant bigint[] := core.edges_into(array[p_city.city_id], p_city.utm_srid, p_circles)
        || case when p_needs.is_step_free then array(
            select e.edge_id from core.road_edges as e
            where e.edge_id = any(array(select l.edge_id from core.road_links as l where l.bounds && v_bounds))
                and core.is_step_barrier(e)
        ) end;
    v_free constant record := core.free_stretch(p_edge_id, p_fraction, p_city.utm_srid, p_circles);
    -- Vertex -1 is the start. Include the arcs along the start's own link even if that link is risky, because the
    -- walker is already on it.
    v_arcs constant text := format(
        $query$
        select edge_id as id, source, target, case when direction >= 0 then length_m else -1 end as cost,
            case when direction <= 0 then length_m else -1 end as reverse_cost
        from core.safe_links(%s, %L, %L, %L, %7$L, %8$L)
        where edge_id <> all(%9$L::bigint[])
        union all
        select -1, -1, target, case when walkable_direction >= 0 and %11$s = 1 then (1 - %5$L::float8) * length_m else -1 end, -1
        from core.road_links where edge_id = %6$s
        union all
        select -2, -1, source, case when walkable_direction <= 0 and %10$s = 0 then %5$L::float8 * length_m else -1 end, -1
        from core.road_links where edge_id = %6$s
        $query$,
        p_city.city_id, v_bounds, p_at, p_minutes, p_fraction, p_edge_id, p_is_dark, v_estate, v_barred,
        v_free.begins, v_free.ends);
begin
    return query
    with reached as materialized (
        select d.node, d.agg_cost as metres from pgr_drivingdistance(v_arcs, -1, v_reach_m, true) as d
    ),

    -- For each link, compute the share of its length that can be reached from each of its two ends.
    shares as (
        select l.edge_id, l.length_m, l.chord, l.risk, l.is_known, least(s.metres, t.metres) as starts_m,
            least(1, coalesce((v_reach_m - s.metres) / l.length_m, 0)) as from_source,
            least(1, coalesce((v_reach_m - t.metres) / l.length_m, 0)) as from_target
        from core.safe_links(p_city.city_id, v_bounds, p_at, p_minutes, p_is_dark, v_estate) as l
        left join reached as s on s.node = l.source and l.direction >= 0
        left join reached as t on t.node = l.target and l.direction <= 0
        where l.edge_id <> p_edge_id and (s.node is not null or t.node is not null)
            and l.edge_id not in (select unnest(v_barred))
        offset 0
    ),

    pieces as (
        select h.edge_id, h.length_m, h.chord, h.risk, h.is_known, h.starts_m, p.begins, p.ends
        from shares as h
        cross join lateral (values
            (0::float8, case when h.from_source + h.from_target >= 1 then 1 else h.from_source end),
            (case when h.from_source + h.from_target >= 1 then 1 else 1 - h.from_target end, 1::float8)
        ) as p (begins, ends)
        union all
        select l.edge_id, l.length_m, lseg(l.source_at, l.target_at), core.assumed_risk(l, r.all_factors, r.street_factors, r.mean_risk),
            l.all_density is not null, 0,
            case when l.walkable_direction <= 0 then greatest(v_free.begins, p_fraction - v_reach_m / l.length_m) else p_fraction end,
            case when l.walkable_direction >= 0 then least(v_free.ends, p_fraction + v_reach_m / l.length_m) else p_fraction end
        from core.road_links as l cross join core.risk_terms(p_city.city_id, p_at) as r
        where l.edge_id = p_edge_id
    )

    select p.edge_id, p.begins, p.ends, (p.ends - p.begins) * p.length_m, p.risk, p.is_known, p.starts_m, p.chord
    from pieces as p
    where p.begins < p.ends;
end
$$;

comment on function core.reachable_pieces(core.cities, bigint, float8, float8, timestamptz, boolean, core.walker_needs, circle[]) is
'Returns the pieces of streets that can be reached over core.safe_links within p_minutes from a point on a link, without entering p_circles. starts_m is the walking distance to the nearer end of each piece, begins and ends are fractions of its link, and chord joins the ends of the link (metres of the UTM zone).';
grant execute on function core.reachable_pieces(core.cities, bigint, float8, float8, timestamptz, boolean, core.walker_needs, circle[]) to saferoute_api;
