create or replace function routing.format_walks(p_question json, p_found json, p_is_brief boolean default false) returns text
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_chosen constant record := core.engine_offer(p_question, p_found);
begin
    if (v_chosen.city).city_id is null then
        return null;
    end if;
    return core.format_walks(v_chosen.city, v_chosen.offer, v_chosen.guidance, p_is_brief);
end
$$;

alter function routing.format_walks(json, json, boolean) owner to saferoute_api;
comment on function routing.format_walks(json, json, boolean) is
'Choose the walks and build the response of api.safe_routes, as JSON text, from a request of routing.plan_walks and the route engine''s result. Returns null if this server''s map differs from the engine''s. See core.format_walks for p_is_brief.';
grant execute on function routing.format_walks(json, json, boolean) to authenticator, saferoute_tasks;
