create or replace function core.routes_of(
    p_city core.cities, p_trip core.trip, p_found core.found_walk[], p_aversions float8[], p_max_detour float8,
    p_is_guided boolean, p_only float8 default null
) returns core.offered_walk[]
language plpgsql stable parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
declare
    v_city_id constant integer := p_trip.city_id;
    v_utm_srid constant integer := p_city.utm_srid;
    v_narrow constant float8 := cos(radians((st_ymin(p_city.walkable_bounds) + st_ymax(p_city.walkable_bounds)) / 2));
    -- Hold the risk factors in variables, because a join would copy the factors of all neighbourhoods for each leg.
    v_here constant record := core.risk_terms(v_city_id, p_trip.depart_at);
    v_there record := v_here;
    v_verdict constant text := core.risk_verdict(v_city_id);
    v_lamps_off constant text[] := p_trip.lamps_off;
    v_only float8 := p_only;
    v_routes core.offered_walk[];
    v_crossing core.road_crossing;
begin
    if p_trip.to_city_id <> v_city_id then
        v_there := core.risk_terms(p_trip.to_city_id, p_trip.depart_at);
    end if;
    -- Without crime data, core.routes_without_risk offers no walk between the shortest and the most cautious.
    if v_here.all_factors = '{}' and v_there.all_factors = '{}' then
        v_only := coalesce(p_only, 0);
    end if;
    v_routes := (
        select array_agg(r.route order by w.aversions)
        from (
            select
                array_agg(distinct f.aversion order by f.aversion) as aversions, max((f.walk).aversion) as best_for,
                (f.walk).edge_ids, (f.walk).from_fractions, (f.walk).to_fractions
            from core.fitting_walks(p_found, p_aversions, p_max_detour) as f
            group by (f.walk).edge_ids, (f.walk).from_fractions, (f.walk).to_fractions
            having v_only is null or bool_or(f.aversion = v_only or f.aversion >= all(p_aversions))
        ) as w
        -- Process one walk at a time. Its legs (one for each road link) then arrive in order, need no sort, and are
        -- read only once for all of the walk's totals. `offset 0` keeps an expression from being computed again
        -- wherever it is used.
        cross join lateral (
            with legs as (
                select
                    u.leg, l.city_id, core.street_name(coalesce(e.name, e.sidewalk_of), e.highway) as street, n.is_lit,
                    n.isolation, n.isolation_reason, l.is_fast, e.edge_id, coalesce(e.name, e.sidewalk_of) as name, e.privacy,
                    case
                        when not p_is_guided then null
                        when e.conveyance = 'escalator' then 'escalator'
                        when e.highway = 'elevator' then 'footway'
                        when e.is_sidewalk then 'sidewalk'
                        when e.level < 0 and e.highway <> 'steps' then 'tunnel'
                        else e.highway
                    end as kind,
                    coalesce(case
                        when e.lift_ends = 0 then null
                        when u.from_fraction = 0 and e.lift_ends <> 2 then core.lift_between(w.edge_ids[u.leg - 1], e.source, e.edge_id)
                        when u.from_fraction = 1 and e.lift_ends <> 1 then core.lift_between(w.edge_ids[u.leg - 1], e.target, e.edge_id)
                    end, core.passage(e)) as passage,
                    e.has_separate_sidewalk,
                    case u.from_fraction when 0 then e.source when 1 then e.target end as vertex_id,
                    e.road_contacts is not null as has_contacts,
                    -- A forbidden crossing has a higher core.base_penalty than a mere carriageway.
                    l.crossing_penalty > 0 or l.base_penalty > 0.1::real as has_penalty,
                    abs(u.to_fraction - u.from_fraction) * e.length_m as length_m, l.all_density is not null as is_known,
                    case
                        when l.city_id = v_city_id then core.assumed_risk(l, v_here.all_factors, v_here.street_factors, v_here.mean_risk)
                        else core.assumed_risk(l, v_there.all_factors, v_there.street_factors, v_there.mean_risk)
                    end as risk,
                    case
                        when u.from_fraction = 0 and u.to_fraction = 1 then e.geom
                        when u.from_fraction = 1 and u.to_fraction = 0 then st_reverse(e.geom)
                        else core.cut_street(e.geom, v_utm_srid, u.from_fraction, u.to_fraction)
                    end as geom
                from unnest(w.edge_ids, w.from_fractions, w.to_fractions)
                    with ordinality as u (edge_id, from_fraction, to_fraction, leg)
                inner join core.road_edges as e on e.edge_id = u.edge_id
                inner join core.road_links as l on l.edge_id = u.edge_id
                cross join lateral core.lighting(e, v_lamps_off) as n
                order by u.leg
                offset 0
            ),

            directions as (
                select l.*, st_pointn(l.geom, 2)::point - st_startpoint(l.geom)::point as sets_out,
                    case when l.passage not like 'lift%' then l.street || l.passage else l.street end as stretch
                from legs as l
                order by l.leg
                offset 0
            ),

            bends as (
                select d.*,
                    sum(d.length_m) over walked - d.length_m as starts_m,
                    sum(d.length_m * d.risk) over walked - d.length_m * d.risk as exposed_m,
                    sum(d.length_m * d.isolation) over walked - d.length_m * d.isolation as isolated_before_m,
                    coalesce(sum(d.length_m) filter (where d.is_fast) over walked, 0)
                    - case when d.is_fast then d.length_m else 0 end as fast_before_m,
                    d.stretch is distinct from lag(d.stretch) over walked as is_elsewhere,
                    lag(d.privacy) over walked as privacy_before,
                    lag(case
                        when st_npoints(d.geom) = 2 then d.sets_out
                        else st_endpoint(d.geom)::point - st_pointn(d.geom, -2)::point
                    end) over walked as came
                from directions as d
                window walked as (order by d.leg rows unbounded preceding)
                order by d.leg
            ),

            turned as (
                select b.*, core.bend(b.came, b.sets_out, v_narrow) as bend from bends as b offset 0
            )

            select (
                w.aversions, w.best_for,
                sum(b.length_m),
                coalesce(sum(b.length_m) filter (where b.is_known), 0),
                bool_or(b.is_known) filter (where b.leg = 1),
                sum(b.length_m * b.risk),
                coalesce(sum(b.length_m) filter (where b.is_lit), 0),
                coalesce(sum(b.length_m) filter (where not b.is_lit), 0),
                st_makeline(array_agg(b.geom)),
                array_agg((
                    b.street, b.starts_m, b.exposed_m, b.risk,
                    case when b.length_m > 0 then core.bend(point(0, 1), b.sets_out, v_narrow) end, b.bend, b.isolated_before_m,
                    b.fast_before_m, b.privacy, b.passage
                )::core.turn) filter (
                    where b.is_elsewhere or abs(b.bend) > 60 or b.passage like 'lift%' and b.street <> 'the lift'
                    -- The step that begins at a private gate goes on behind it.
                    or b.privacy is distinct from b.privacy_before and (b.privacy is not null or b.privacy_before = 'way')),
                array_agg((b.leg, b.city_id, b.starts_m, b.length_m, b.risk, b.geom)::core.risky_leg)
                filter (where b.is_known and b.risk >= 0.5),
                sum(b.length_m * b.isolation),
                array_agg((b.starts_m, b.length_m, b.length_m * b.isolation, b.street, b.isolation_reason, b.geom)::core.isolated_leg)
                filter (where b.isolation > 0),
                sum(b.length_m * b.is_fast::integer),
                -- The loop below fills in the unmarked crossings.
                case when bool_or(b.has_contacts and b.has_penalty) then '{}'::core.road_crossing[] end,
                -- Only the edges that meet a main road are read again, and only for guidance or if one has a penalty.
                case when bool_or(b.has_contacts and (b.has_penalty or p_is_guided)) then core.crossings_of_legs(
                    w.edge_ids, w.from_fractions, w.to_fractions,
                    array_agg(b.leg) filter (where b.has_contacts), array_agg(b.starts_m) filter (where b.has_contacts)) end,
                array_agg((
                    b.edge_id, b.length_m, b.isolation, b.vertex_id, case when b.is_known then b.risk end, b.is_fast, b.name, b.kind, b.geom,
                    b.privacy, b.passage
                )::core.walk_piece) filter (where p_is_guided and b.length_m > 0),
                v_verdict,
                coalesce(sum(b.length_m * b.isolation) filter (
                    where b.isolation_reason in ('woods', 'park', 'cemetery', 'tunnel', 'away from streets')), 0),
                coalesce(sum(b.length_m) filter (where b.has_separate_sidewalk), 0)
            )::core.offered_walk as route
            from turned as b
        ) as r
    );
    for v_n in 1..coalesce(cardinality(v_routes), 0) loop
        continue when v_routes[v_n].unmarked_crossings is null;
        foreach v_crossing in array v_routes[v_n].crossings loop
            if v_crossing.crossing <> 'marked' then
                v_routes[v_n].unmarked_crossings := v_routes[v_n].unmarked_crossings || v_crossing;
            end if;
        end loop;
    end loop;
    return v_routes;
end
$$;

comment on function core.routes_of(core.cities, core.trip, core.found_walk[], float8[], float8, boolean, float8) is
'Computes the length, risk and steps of the routes that core.fitting_walks chooses, without duplicates and in ascending order of risk aversion. With p_is_guided, the routes also have the pieces and crossings that guidance is made from. If p_only is one of p_aversions, only its route and the most cautious one are computed. A step begins where the street changes, becomes private or public, reaches a lift, enters or leaves another core.passage, or bends by more than 60 degrees. A leg (the part of a route on one road link) is risky if a crime data source covers it and its risk is at least 0.5, which is half of the city''s 95th percentile.';
grant execute on function core.routes_of(core.cities, core.trip, core.found_walk[], float8[], float8, boolean, float8) to saferoute_api;
