create or replace function core.walk_segments(p_trip core.trip, p_walk core.found_walk) returns core.walk_segment[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
declare
    -- A side branch counts as a fork only if it is at least this long. Shorter branches are kerbs, crossings or
    -- doorsteps, on which nobody gets lost.
    v_least_fork_m constant float8 := 25;
    -- A branch with the walk's own street name counts only if it leads this far away. Otherwise it is the other
    -- carriageway.
    v_apart_m constant float8 := 40;
    v_crossings constant core.road_crossing[] := core.walk_crossings(p_walk.edge_ids, p_walk.from_fractions, p_walk.to_fractions);
    v_utm_srid constant integer := (select c.utm_srid from core.cities as c where c.city_id = p_trip.city_id);
    v_here constant record := core.risk_terms(p_trip.city_id, p_trip.depart_at);
    v_there constant record := core.risk_terms(p_trip.to_city_id, p_trip.depart_at);
begin
    return array(
        with pieces as materialized (
            select
                u.piece, e.edge_id, coalesce(e.name, e.sidewalk_of) as name, e.isolation, l.is_fast,
                case
                    when e.is_sidewalk then 'sidewalk'
                    when e.level < 0 and e.highway <> 'steps' then 'tunnel'
                    else e.highway
                end as kind,
                lag(e.edge_id) over (order by u.piece) as previous_edge_id,
                case u.from_fraction when 0 then e.source when 1 then e.target end as vertex_id,
                abs(u.to_fraction - u.from_fraction) * e.length_m as length_m,
                case
                    when l.all_density is null then null
                    when l.city_id = p_trip.city_id then core.link_risk(
                        l.all_density, l.street_density, l.neighbourhood, v_here.all_factors, v_here.street_factors, null)
                    else core.link_risk(
                        l.all_density, l.street_density, l.neighbourhood, v_there.all_factors, v_there.street_factors, null)
                end as risk,
                case
                    when u.from_fraction = 0 and u.to_fraction = 1 then e.geom
                    when u.from_fraction = 1 and u.to_fraction = 0 then st_reverse(e.geom)
                    else core.cut_street(e.geom, v_utm_srid, u.from_fraction, u.to_fraction)
                end as geom
            from unnest(p_walk.edge_ids, p_walk.from_fractions, p_walk.to_fractions)
                with ordinality as u (edge_id, from_fraction, to_fraction, piece)
            inner join core.road_edges as e on e.edge_id = u.edge_id
            inner join core.road_links as l on l.edge_id = u.edge_id
            where u.from_fraction <> u.to_fraction
        ),

        junctions as materialized (
            select p.*, s.side_bearings, s.fork_bearings
            from pieces as p
            cross join lateral (
                select
                    array_agg(o.bearing) as side_bearings,
                    array_agg(o.bearing) filter (where o.length_m >= v_least_fork_m and case
                        when o.is_other_street then true
                        when o.is_sidewalk or p.kind = 'sidewalk' then false
                        else not st_dwithin(o.far_end::geography, (select st_collect(w.geom)::geography from pieces as w), v_apart_m, false)
                    end) as fork_bearings
                from (
                    select
                        e.length_m, p.name is null or coalesce(e.name, e.sidewalk_of) is distinct from p.name as is_other_street,
                        e.is_sidewalk, st_pointn(e.geom, case when e.source = p.vertex_id then -1 else 1 end) as far_end,
                        core.bearing(
                            st_startpoint(p.geom)::point,
                            st_pointn(e.geom, case when e.source = p.vertex_id then 2 else -2 end)::point) as bearing
                    from core.road_edges as e
                    -- Search by geometry, because core.road_edges has a spatial index but no index on its vertices.
                    where e.geom && st_startpoint(p.geom) and p.vertex_id in (e.source, e.target)
                        and e.edge_id not in (p.edge_id, p.previous_edge_id)
                    offset 0
                ) as o
            ) as s
        ),

        segments as (
            select j.*, s.n, s.from_at, s.to_at,
                -- Divide the edge's spheroid length among its segments, so that they add up to the walk's length_m.
                j.length_m * s.metres / sum(s.metres) over (partition by j.piece) as metres
            from junctions as j
            cross join lateral (
                select d.*, core.metres_apart(d.from_at::geometry, d.to_at::geometry) as metres
                from (
                    select n, st_pointn(j.geom, n)::point as from_at, st_pointn(j.geom, n + 1)::point as to_at
                    from generate_series(1, st_npoints(j.geom) - 1) as n
                    offset 0
                ) as d
            ) as s
            where s.metres > 0.001
        ),

        placed as (
            select s.*, sum(s.metres) over (order by s.piece, s.n) - s.metres as starts_m from segments as s
        )

        select (
            s.from_at, s.to_at, s.starts_m, s.metres, s.name, s.kind, s.risk,
            s.isolation, case when s.n = 1 then s.side_bearings end, case when s.n = 1 then s.fork_bearings end, c.crossing, c.road, s.is_fast
        )::core.walk_segment
        from placed as s
        -- Allow for rounding errors: a crossing lies at the start of a segment.
        left join unnest(v_crossings) as c on c.at_m + 0.2 >= s.starts_m and c.at_m + 0.2 < s.starts_m + s.metres
        order by s.piece, s.n
    );
end
$$;

comment on function core.walk_segments(core.trip, core.found_walk) is
'Returns the segments of a walk in walking order, with the ways that branch off at each junction. Their lengths add up to the walk''s. Empty for a walk of no length.';
revoke all on function core.walk_segments(core.trip, core.found_walk) from public;
grant execute on function core.walk_segments(core.trip, core.found_walk) to saferoute_api;
