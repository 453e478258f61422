create or replace function core.with_guidance(p_answer json, p_trip core.trip, p_found core.found_walk[], p_options jsonb)
returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_aversion constant float8 := case p_options ->> 'profile' when 'shortest' then 0 when 'balanced' then 3 when 'safest' then 12 end;
    v_answer constant jsonb := p_answer;
    v_words jsonb;
    v_stops point[];
    v_waypoints jsonb;
    v_feature jsonb;
    v_best_for float8;
    v_notice text := v_answer ->> 'notice';
    v_features jsonb[] := '{}';
begin
    v_words := (select jsonb_object_agg(p.phrase, p.words) from core.guidance_phrases as p where p.language = p_options ->> 'language');
    select
        array_agg(s.at::point order by u.n),
        jsonb_agg(jsonb_build_object(
            'name', coalesce(e.name, ''),
            'location', core.osrm_position(s.at::point),
            'distance', core.rounded(st_distance(s.at::geography, st_point((a.at ->> 0)::float8, (a.at ->> 1)::float8)::geography), 0.1),
            'hint', ''
        ) order by u.n) filter (where p_options -> 'waypoints' @> to_jsonb(u.n - 1))
    into v_stops, v_waypoints
    from rows from (unnest(p_trip.edge_ids), unnest(p_trip.fractions)) with ordinality as u (edge_id, fraction, n)
    inner join jsonb_array_elements(p_options -> 'stops') with ordinality as a (at, n) on a.n = u.n
    inner join core.road_edges as e on e.edge_id = u.edge_id
    inner join core.cities as c on c.city_id = p_trip.city_id
    cross join lateral st_startpoint(core.cut_street(e.geom, c.utm_srid, u.fraction, u.fraction)) as s (at);

    for v_feature in
        select f.feature
        from jsonb_array_elements(v_answer -> 'features') with ordinality as f (feature, n)
        cross join lateral (select (f.feature #> '{properties,aversions,-1}')::float8) as w (highest)
        -- Choose the route for the requested risk aversion. If there is no such route, as in a city without crime data,
        -- take the next more cautious route.
        order by w.highest < v_aversion, abs(w.highest - v_aversion), f.n
        limit 1 + (p_options ->> 'alternatives')::integer
    loop
        v_notice := nullif(concat_ws(' ', v_notice, v_feature #>> '{properties,warning}'), '');
        v_best_for := v_feature #> '{properties,best_for}';
        v_features := v_features || jsonb_set(v_feature, '{properties,guidance}', core.osrm_route(
            p_trip,
            -- Search for the walk again if it is not in p_found. That can happen if no crime data covers the trip,
            -- because core.tell_walks then offers the shortest walk even if the original search did not include it.
            coalesce((select w from unnest(p_found) as w where w.aversion = v_best_for limit 1), core.find_walk(p_trip, v_best_for)),
            v_stops,
            p_options || jsonb_build_object(
                'warnings', case when p_trip.is_dark then v_feature #> '{properties,isolated_stretches}' else '[]' end),
            v_words));
    end loop;
    return v_answer || jsonb_build_object('notice', v_notice, 'features', v_features, 'waypoints', v_waypoints);
end
$$;

comment on function core.with_guidance(json, core.trip, core.found_walk[], jsonb) is
'Add OSRM''s waypoints to a response of core.tell_walks, and OSRM''s Route to each walk as the property guidance. If the options (core.guidance_options) name a profile, that profile''s walk comes first. The warnings of the returned walks are appended to the notice.';
revoke all on function core.with_guidance(json, core.trip, core.found_walk[], jsonb) from public;
grant execute on function core.with_guidance(json, core.trip, core.found_walk[], jsonb) to saferoute_api;
