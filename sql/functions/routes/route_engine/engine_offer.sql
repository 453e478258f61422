create or replace function core.engine_offer(
    p_question json, p_found json, out city core.cities, out offer core.walk_offer, out guidance jsonb
)
language plpgsql stable parallel safe security invoker
as $$
declare
    v_trip core.trip := json_populate_record(null::core.trip, p_question);
    v_wish core.walk_wish;
    v_asked record;
begin
    -- The engine marks the walks of a second search, which it makes if the first one exceeds daylight_m.
    v_trip.is_dark := v_trip.is_dark or p_found -> 0 -> 'is_dark' is not null;
    select
        q.*, c as city,
        array(select w from json_populate_recordset(null::core.found_walk, p_found) as w) as walks
    into v_asked
    from json_to_record(p_question)
        as q (version text, asked float8[], max_detour float8, guidance jsonb, has_usual_aversions boolean)
    -- Check the map's version, because this standby may be ahead of or behind the one that planned the search.
    inner join core.network_versions as v on split_part(v.version, '/', 1) = split_part(q.version, '/', 1)
    inner join core.cities as c on c.city_id = v.city_id
    where c.city_id = v_trip.city_id;
    if found then
        v_wish.aversions := v_asked.asked;
        v_wish.max_detour := v_asked.max_detour;
        v_wish.has_usual_aversions := v_asked.has_usual_aversions;
        v_wish.guidance := v_asked.guidance;
        city := v_asked.city;
        offer := core.choose_walks(city, v_trip, v_wish, v_asked.walks);
        guidance := v_wish.guidance;
    end if;
end
$$;

comment on function core.engine_offer(json, json) is
'Runs core.choose_walks on the route engine''s result for a core.engine_question. Returns nulls if this server''s map '
'differs from the engine''s.';
grant execute on function core.engine_offer(json, json) to saferoute_api;
