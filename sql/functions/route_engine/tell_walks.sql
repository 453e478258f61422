create or replace function routing.tell_walks(p_question json, p_found json) returns json
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_trip constant core.trip := json_populate_record(null::core.trip, p_question);
    v_asked constant record := core.asked_of_engine(p_question);
begin
    -- Another standby may be ahead, or behind.
    if core.network_version(v_trip.city_id) is distinct from p_question ->> 'version' then
        return null;
    end if;
    return core.tell_walks(
        v_trip, array(select w from json_populate_recordset(null::core.found_walk, p_found) as w),
        v_asked.aversions, v_asked.max_detour);
end
$$;

alter function routing.tell_walks(json, json) owner to saferoute_api;
comment on function routing.tell_walks(json, json) is
'The answer of api.safe_routes to a question of routing.plan_walks, with what the route engine has found; null if this server has other streets or another risk than the engine searched.';
revoke all on function routing.tell_walks(json, json) from public;
grant execute on function routing.tell_walks(json, json) to authenticator, saferoute_tasks;
