create or replace function core.engine_question(p_trip core.trip, p_wish core.walk_wish) returns jsonb
language plpgsql stable parallel safe security invoker
as $$
declare
    v_closed jsonb := '{"month": 0, "minutes": []}';
begin
    if p_trip.straight_m > 0 then
        v_closed := (
            select jsonb_build_object('month', w.month, 'minutes', (
                select jsonb_agg(jsonb_build_array(lower(r), upper(r))) from unnest(w.minutes) as r))
            from core.trip_minutes(p_trip) as w
        );
    end if;
    return to_jsonb(p_trip) || v_closed || (
        select jsonb_build_object(
            'version', v.version,
            'week_hour', core.week_hour(p_trip.depart_at, v.time_zone),
            'asked', p_wish.aversions,
            'max_detour', p_wish.max_detour,
            'guidance', p_wish.guidance,
            'has_usual_aversions', p_wish.has_usual_aversions,
            'aversions', core.searched_aversions(p_wish.aversions, p_wish.max_detour))
        from core.network_versions as v
        where v.city_id = p_trip.city_id);
end
$$;

comment on function core.engine_question(core.trip, core.walk_wish) is
'Build the route engine''s request for the walks that core.find_walks would find: the trip, its time, the network version and the aversions to search. The rest of the request is for core.engine_offer.';
grant execute on function core.engine_question(core.trip, core.walk_wish) to saferoute_api;
