create or replace function core.measure_walk(
    p_city core.cities, p_trip core.trip, p_walk core.found_walk, p_is_guided boolean default false
) returns core.offered_walk
language plpgsql stable parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
declare
    v_city_id constant integer := p_trip.city_id;
    v_utm_srid constant integer := p_city.utm_srid;
    v_narrow constant float8 := cos(
        radians((st_ymin(p_city.walkable_bounds) + st_ymax(p_city.walkable_bounds)) / 2));
    -- Hold the risk factors in variables, because a join would copy the factors of all neighbourhoods for each leg.
    v_here constant record := core.risk_terms(v_city_id, p_trip.depart_at);
    v_there record := v_here;
    v_verdict constant text := core.risk_verdict(v_city_id);
    v_lamps_off constant text[] := p_trip.lamps_off;
    v_length_m float8 := 0;
    v_known_m float8 := 0;
    v_exposure_m float8 := 0;
    v_lit_m float8 := 0;
    v_unlit_m float8 := 0;
    v_isolated_m float8 := 0;
    v_off_street_m float8 := 0;
    v_carriageway_m float8 := 0;
    v_night_penalty_m float8 := 0;
    v_quiet_penalty_m float8 := case when p_trip.is_dark then 0 end;
    v_unknown_m float8 := case when p_trip.is_step_free then 0 end;
    v_is_map_old boolean;
    v_fast_m float8;
    v_begins_known boolean;
    v_has_penalty boolean;
    v_has_ring boolean;
    v_lines geometry[];
    v_turns core.turn[];
    v_risky core.risky_leg[];
    v_isolated core.isolated_leg[];
    v_pieces core.walk_piece[];
    v_contacts bigint[];
    v_contacts_m float8[];
    v_crossings core.road_crossing[];
    v_unmarked core.road_crossing[];
    v_stretch text;
    v_stretch_before text;
    v_privacy_before text;
    v_sets_out point;
    v_came point;
    v_crossing core.road_crossing;
    v_leg record;
begin
    if p_trip.to_city_id <> v_city_id then
        v_there := core.risk_terms(p_trip.to_city_id, p_trip.depart_at);
    end if;
    -- Add up in a loop, which pays only for what the walk has. A query would prepare all its sums and windows.
    for v_leg in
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
                when u.from_fraction = 0 and e.lift_ends <> 2
                    then core.lift_between(p_walk.edge_ids[u.leg - 1], e.source, e.edge_id)
                when u.from_fraction = 1 and e.lift_ends <> 1
                    then core.lift_between(p_walk.edge_ids[u.leg - 1], e.target, e.edge_id)
            end, core.passage(e), case when e.is_roundabout then 'roundabout' end) as passage,
            e.has_separate_sidewalk, e.is_step_free_known, l.quiet_penalty,
            l.night_penalty + case when not n.is_lit then l.unlit_penalty else 0 end as night_penalty,
            case u.from_fraction when 0 then e.source when 1 then e.target end as vertex_id,
            e.road_contacts is not null as has_contacts,
            -- A forbidden crossing has a higher core.base_penalty than a mere carriageway.
            l.crossing_penalty > 0 or l.base_penalty > 0.1::real as has_penalty,
            abs(u.to_fraction - u.from_fraction) * e.length_m as length_m, l.all_density is not null as is_known,
            case
                when l.city_id = v_city_id
                    then core.assumed_risk(l, v_here.all_factors, v_here.street_factors, v_here.mean_risk)
                else core.assumed_risk(l, v_there.all_factors, v_there.street_factors, v_there.mean_risk)
            end as risk,
            case
                when u.from_fraction = 0 and u.to_fraction = 1 then e.geom
                when u.from_fraction = 1 and u.to_fraction = 0 then st_reverse(e.geom)
                else core.cut_street(e.geom, v_utm_srid, u.from_fraction, u.to_fraction)
            end as geom
        from unnest(p_walk.edge_ids, p_walk.from_fractions, p_walk.to_fractions)
            with ordinality as u (edge_id, from_fraction, to_fraction, leg)
        inner join core.road_edges as e on e.edge_id = u.edge_id
        inner join core.road_links as l on l.edge_id = u.edge_id
        cross join lateral core.lighting(e, v_lamps_off) as n
        order by u.leg
    loop
        v_length_m := v_length_m + v_leg.length_m;
        v_exposure_m := v_exposure_m + v_leg.length_m * v_leg.risk;
        v_known_m := v_known_m + v_leg.length_m * v_leg.is_known::integer;
        v_quiet_penalty_m := v_quiet_penalty_m + v_leg.length_m * v_leg.quiet_penalty;
        v_fast_m := coalesce(coalesce(v_fast_m, 0) + v_leg.length_m * v_leg.is_fast::integer, v_fast_m);
        v_lines := array_append(v_lines, v_leg.geom);
        if v_leg.is_lit is not null then
            v_lit_m := v_lit_m + v_leg.length_m * v_leg.is_lit::integer;
            v_unlit_m := v_unlit_m + v_leg.length_m * (not v_leg.is_lit)::integer;
        end if;
        if v_leg.has_separate_sidewalk then
            v_carriageway_m := v_carriageway_m + v_leg.length_m;
        end if;
        if v_unknown_m is not null and v_leg.is_step_free_known is not true then
            v_unknown_m := v_unknown_m + v_leg.length_m;
            v_is_map_old := v_is_map_old or v_leg.is_step_free_known is null;
        end if;
        if v_leg.isolation > 0 then
            v_isolated_m := v_isolated_m + v_leg.length_m * v_leg.isolation;
            v_night_penalty_m := v_night_penalty_m + v_leg.length_m * v_leg.night_penalty;
            v_isolated := v_isolated || (
                v_length_m - v_leg.length_m, v_leg.length_m, v_leg.length_m * v_leg.isolation, v_leg.street,
                v_leg.isolation_reason, v_leg.geom
            )::core.isolated_leg;
            if v_leg.isolation_reason in ('woods', 'park', 'cemetery', 'tunnel', 'away from streets') then
                v_off_street_m := v_off_street_m + v_leg.length_m * v_leg.isolation;
            end if;
        end if;
        if v_leg.has_contacts then
            v_contacts := v_contacts || v_leg.leg;
            v_contacts_m := v_contacts_m || (v_length_m - v_leg.length_m);
            v_has_penalty := v_has_penalty or v_leg.has_penalty;
        end if;
        if p_is_guided and v_leg.length_m > 0 then
            v_pieces := v_pieces || (
                v_leg.edge_id, v_leg.length_m, v_leg.isolation, v_leg.vertex_id,
                case when v_leg.is_known then v_leg.risk end, v_leg.is_fast, v_leg.name, v_leg.kind, v_leg.geom,
                v_leg.privacy, v_leg.passage
            )::core.walk_piece;
        end if;
        if v_leg.is_known and v_leg.risk >= 0.5 then
            v_risky := v_risky || (
                v_leg.leg, v_leg.city_id, v_length_m - v_leg.length_m, v_leg.length_m, v_leg.risk, v_leg.geom
            )::core.risky_leg;
        end if;
        v_sets_out := st_pointn(v_leg.geom, 2)::point - st_startpoint(v_leg.geom)::point;
        v_stretch := v_leg.street || case when v_leg.passage not like 'lift%' then v_leg.passage else '' end;
        if v_leg.passage = 'roundabout' then
            v_stretch := 'roundabout';
            v_has_ring := true;
        end if;
        if v_stretch is distinct from v_stretch_before
            or abs(core.bend(v_came, v_sets_out, v_narrow)) > 60 and v_stretch <> 'roundabout'
            or v_leg.passage like 'lift%' and v_leg.street <> 'the lift'
            -- The step that begins at a private gate goes on behind it.
            or v_leg.privacy is distinct from v_privacy_before
            and (v_leg.privacy is not null or v_privacy_before = 'way') then
            v_turns := v_turns || (
                v_leg.street, v_length_m - v_leg.length_m, v_exposure_m - v_leg.length_m * v_leg.risk,
                v_leg.risk, case when v_leg.length_m > 0 then core.bend(point(0, 1), v_sets_out, v_narrow) end,
                core.bend(v_came, v_sets_out, v_narrow), v_isolated_m - v_leg.length_m * v_leg.isolation,
                coalesce(v_fast_m, 0) - case when v_leg.is_fast then v_leg.length_m else 0 end,
                v_leg.privacy, v_leg.passage
            )::core.turn;
            v_stretch_before := v_stretch;
            v_begins_known := coalesce(v_begins_known, v_leg.is_known);
        end if;
        v_privacy_before := v_leg.privacy;
        v_came := case
            when st_npoints(v_leg.geom) = 2 then v_sets_out
            else st_endpoint(v_leg.geom)::point - st_pointn(v_leg.geom, -2)::point
        end;
    end loop;
    if v_has_ring then
        v_turns := core.with_roundabouts(v_turns);
    end if;
    -- Only the edges that meet a main road are read again, and only for guidance or if one has a penalty.
    if v_has_penalty or p_is_guided and v_contacts is not null then
        v_crossings := core.crossings_of_legs(
            p_walk.edge_ids, p_walk.from_fractions, p_walk.to_fractions, v_contacts, v_contacts_m);
    end if;
    if v_has_penalty then
        v_unmarked := '{}';
        foreach v_crossing in array v_crossings loop
            if v_crossing.crossing <> 'marked' then
                v_unmarked := v_unmarked || v_crossing;
            end if;
        end loop;
    end if;
    return (
        array[p_walk.aversion], p_walk.aversion, v_length_m, v_known_m, v_begins_known, v_exposure_m, v_lit_m,
        v_unlit_m, st_makeline(v_lines), v_turns, v_risky, v_isolated_m, v_isolated, v_fast_m, v_unmarked,
        v_crossings, v_pieces, v_verdict, v_off_street_m, v_carriageway_m, v_night_penalty_m, v_unknown_m, v_is_map_old,
        v_quiet_penalty_m
    )::core.offered_walk;
end
$$;

comment on function core.measure_walk(core.cities, core.trip, core.found_walk, boolean) is
'Computes the totals, line and steps of a walk at the time of its trip. With p_is_guided, it adds the pieces and '
'crossings that guidance is made from. A step begins where the street changes, becomes private or public, reaches a '
'lift, enters or leaves another core.passage, or bends by more than 60 degrees. A leg (the part of a walk on one road '
'link) is risky if a crime data source covers it and its risk is at least 0.5, which is half of the city''s 95th '
'percentile.';
grant execute on function core.measure_walk(core.cities, core.trip, core.found_walk, boolean) to saferoute_api;
