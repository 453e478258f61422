create or replace function core.route_features(
    p_city core.cities, p_offer core.walk_offer, p_guidance jsonb, p_is_brief boolean,
    out features text, out warnings text, out waypoints text
)
language plpgsql stable parallel safe security invoker
-- The functions of guidance inherit this.
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_trip constant core.trip := p_offer.trip;
    v_routes constant core.offered_walk[] := p_offer.routes;
    v_aversion constant float8 := core.profile_aversion(p_guidance);
    v_shortest constant core.offered_walk := case when v_routes[1].aversions[1] = 0 then v_routes[1] end;
    v_pieces constant core.near_piece[] := core.pieces_of_walks(v_trip, p_offer.found_walks);
    v_when constant core.time_window := case
        when v_trip.straight_m > 0 or v_trip.closed_end_edge is not null then core.trip_minutes(v_trip)
    end;
    v_chosen integer[];
    v_number integer;
    v_route core.offered_walk;
    v_walk core.found_walk;
    v_closures jsonb := '[]';
    v_all_closures jsonb := '[]';
    v_is_risky boolean;
    v_stretches json[];
    v_isolated record;
    v_warning text;
    v_needs core.needs_report;
    v_words jsonb;
    v_snapped record;
    v_guidance text;
begin
    for v_n in 1..cardinality(v_routes) loop
        v_chosen[v_n] := v_n;
        v_is_risky := v_is_risky or v_routes[v_n].risky_legs is not null;
    end loop;
    -- Skip this query if no walk has a risky stretch. That is the usual case, and the query is just as slow when it
    -- finds nothing.
    if v_is_risky and not p_is_brief then
        v_stretches := core.risky_stretches(v_routes);
    end if;
    if v_aversion is not null and cardinality(v_routes) > 1 then
        -- Begin with the route for the requested risk aversion. If there is no such route, as in a city without crime
        -- data, take the next more cautious route.
        v_chosen := array(
            select n from unnest(v_chosen) as n
            cross join lateral (select v_routes[n].aversions[cardinality(v_routes[n].aversions)]) as w (highest)
            order by w.highest < v_aversion, abs(w.highest - v_aversion), n);
    end if;
    if p_guidance is not null then
        v_chosen := v_chosen[:1 + (p_guidance ->> 'alternatives')::integer];
        select jsonb_object(array_agg(p.phrase), array_agg(p.words)) into v_words
        from core.guidance_phrases as p
        where p.language = p_guidance ->> 'language';
        v_snapped := core.osrm_waypoints(v_trip, p_city.utm_srid, p_guidance);
        waypoints := v_snapped.waypoints;
    end if;

    foreach v_number in array v_chosen loop
        v_route := v_routes[v_number];
        foreach v_walk in array p_offer.found_walks loop
            exit when v_walk.aversion = v_route.best_for;
        end loop;
        if v_when is not null then
            v_closures := core.named_closures(v_when, v_walk.edge_ids, v_trip.closed_end_edge, v_walk.bypassed_edges);
            v_all_closures := v_all_closures || v_closures;
        end if;
        v_isolated := core.isolated_stretches(v_route.isolated_legs, v_route.isolated_m, v_trip.is_dark);
        v_warning := core.walk_warning(v_route, v_shortest, v_isolated.summary);
        if v_trip.is_dark and v_number = cardinality(v_routes) and v_isolated.summary is not null then
            v_warning := concat_ws(' ', v_warning, core.longer_detour_notice(p_city, p_offer, v_route));
        end if;
        warnings := nullif(concat_ws(' ', warnings, v_warning), '');
        if v_trip.is_step_free or v_trip.kept_away is not null then
            v_needs := core.needs_report(v_trip, v_walk, v_route, v_pieces);
            v_warning := nullif(concat_ws(' ', v_warning, v_needs.warning), '');
            -- The walks' warnings about needs are much alike, so the notice repeats only the first.
            if features is null then
                warnings := v_warning;
            end if;
        end if;
        if p_guidance is null or p_guidance ->> 'guided' = 'safest' and v_number < any(v_chosen) then
            v_guidance := null;
        else
            v_guidance := core.osrm_route(
                v_trip, v_route, v_snapped.stops,
                p_guidance || jsonb_build_object('warnings', case when v_trip.is_dark then v_isolated.stretches else '[]' end), v_words);
        end if;
        features := coalesce(features || ',', '') || core.route_feature(
            p_offer, v_number, coalesce(v_stretches[v_number], '[]'), v_isolated.stretches, v_warning,
            concat(',"closures":', v_closures, ',"guidance":' || v_guidance), p_is_brief, v_needs);
    end loop;
    warnings := nullif(concat_ws(' ', core.closures_notice(v_all_closures), warnings), '');
end
$$;

comment on function core.route_features(core.cities, core.walk_offer, jsonb, boolean) is
'Returns the GeoJSON features of the routes as JSON text, separated by commas, and their closures and warnings in words. With p_guidance (core.guidance_options), it returns only as many routes as were requested, the profile''s route first, with the guidance that was requested, and OSRM''s waypoints. See core.format_walks for p_is_brief.';
grant execute on function core.route_features(core.cities, core.walk_offer, jsonb, boolean) to saferoute_api;
