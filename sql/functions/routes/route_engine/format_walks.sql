create or replace function routing.format_walks(p_question json, p_found json, p_is_brief boolean default false) returns text
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_trip core.trip := json_populate_record(null::core.trip, p_question);
    v_wish core.walk_wish;
    v_city core.cities;
    v_version text;
    v_found core.found_walk[];
begin
    -- A search that was planned just before an upgrade has no pace.
    v_trip.speed_mps := coalesce(v_trip.speed_mps, core.walking_speed());
    select q.*, array(select w from json_populate_recordset(null::core.found_walk, p_found) as w)
    into v_version, v_wish.aversions, v_wish.max_detour, v_wish.guidance, v_found
    from json_to_record(p_question) as q (version text, asked float8[], max_detour float8, guidance jsonb);
    v_city := core.city_of_version(v_trip.city_id, v_version);
    if v_city.city_id is null then
        return null;
    end if;
    return core.format_walks(v_city, core.choose_walks(v_city, v_trip, v_wish, v_found), v_wish.guidance, p_is_brief);
end
$$;

alter function routing.format_walks(json, json, boolean) owner to saferoute_api;
comment on function routing.format_walks(json, json, boolean) is
'Choose the walks and build the response of api.safe_routes, as JSON text, from a request of routing.plan_walks and the route engine''s result. Returns null if this server''s map differs from the engine''s. See core.format_walks for p_is_brief.';
grant execute on function routing.format_walks(json, json, boolean) to authenticator, saferoute_tasks;
