create or replace function routing.plan_walks(p_arguments json) returns jsonb
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_wish constant core.walk_wish := core.wish_of_call(p_arguments);
    v_trip core.trip;
begin
    if v_wish.stops is null then
        return null;
    end if;
    v_trip := core.first_trip(v_wish);
    -- Leave a trip between two cities to api.safe_routes, because the engine searches within one city only.
    if v_trip.city_id is distinct from v_trip.to_city_id then
        return null;
    end if;
    return core.engine_question(v_trip, v_wish);
end
$$;

alter function routing.plan_walks(json) owner to saferoute_api;
comment on function routing.plan_walks(json) is
'Build the route engine''s request for a call of api.safe_routes with these arguments. Returns null, or raises that call''s error, if the engine cannot be used. The caller must then run api.safe_routes itself.';
grant execute on function routing.plan_walks(json) to authenticator, saferoute_tasks;
