create or replace function routing.format_walks(p_question json, p_found json, p_is_brief boolean default false) returns text
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_trip core.trip := json_populate_record(null::core.trip, p_question);
begin
    -- A search that was planned just before an upgrade has no pace.
    v_trip.speed_mps := coalesce(v_trip.speed_mps, core.walking_speed());
    -- Check the map's version, because this standby may be ahead of or behind the one that planned the search.
    return (
        select core.format_walks(
            v_trip, array(select w from json_populate_recordset(null::core.found_walk, p_found) as w),
            q.asked, q.max_detour, q.guidance, p_is_brief)
        from json_to_record(p_question) as q (version text, asked float8[], max_detour float8, guidance jsonb)
        inner join core.network_versions as v on v.city_id = v_trip.city_id and split_part(v.version, '/', 1) = split_part(q.version, '/', 1)
    );
end
$$;

alter function routing.format_walks(json, json, boolean) owner to saferoute_api;
comment on function routing.format_walks(json, json, boolean) is
'Build the response of api.safe_routes, as JSON text, from a request of routing.plan_walks and the route engine''s result. Returns null if this server''s map differs from the engine''s. See core.format_walks for p_is_brief.';
grant execute on function routing.format_walks(json, json, boolean) to authenticator, saferoute_tasks;
