create or replace function routing.format_departures(p_questions json, p_found json) returns json
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_city core.cities;
    v_trips core.trip[];
    v_walks core.found_walk[];
begin
    select array_agg(t order by q.n), array_agg(f.walk order by q.n)
    into v_trips, v_walks
    from json_array_elements(p_questions) with ordinality as q (question, n)
    cross join lateral json_populate_record(null::core.trip, q.question) as t
    left join lateral core.fitting_walks(
        array(select w from json_populate_recordset(null::core.found_walk, p_found -> (q.n::integer - 1)) as w),
        core.departure_aversions(), (q.question ->> 'max_detour')::float8) as f on true;
    v_city := core.city_of_version(v_trips[1].city_id, p_questions -> 0 ->> 'version');
    if v_city.city_id is null then
        return null;
    end if;
    return core.format_departures(v_city, v_trips, v_walks);
end
$$;

alter function routing.format_departures(json, json) owner to saferoute_api;
comment on function routing.format_departures(json, json) is
'Build the response of api.safest_departure from the requests of routing.plan_departures and the route engine''s results. Returns null if this server''s map differs from the engine''s.';
grant execute on function routing.format_departures(json, json) to authenticator;
