create or replace function routing.plan_help(p_arguments json) returns json
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_position constant geometry := core.position((p_arguments ->> 'lon')::float8, (p_arguments ->> 'lat')::float8);
    v_at constant timestamptz := core.time_of_call(p_arguments ->> 'at');
    v_needs constant core.walker_needs := core.needs_of_call(p_arguments);
    v_places core.help_place[];
    v_place core.help_place;
    v_wish core.walk_wish;
    v_trip core.trip;
    v_questions jsonb[] := '{}';
begin
    if v_at is null then
        return null;
    end if;
    v_places := core.help_places(core.city_at(v_position), v_position, v_at, v_needs);
    -- The places after the sixth are rarely needed, so PostgreSQL finds their walks.
    foreach v_place in array v_places[:6] loop
        begin
            v_wish := core.help_wish(v_position, v_place, v_at, v_needs);
            v_trip := core.first_trip(v_wish);
        exception
            when sqlstate 'SR011' or sqlstate 'SR012' or sqlstate 'SR014' then
                v_trip := null;
        end;
        v_questions := array_append(v_questions, case
            when v_trip.city_id = v_trip.to_city_id then core.engine_question(v_trip, v_wish)
        end || case
            -- Without crime data, core.routes_without_risk needs the shortest walk too.
            when core.city_data_period(v_trip.city_id) is null then jsonb_build_object('aversions', v_wish.aversions || 0::float8)
            else '{}'
        end);
    end loop;
    return json_build_object(
        'lon', st_x(v_position), 'lat', st_y(v_position), 'at', v_at, 'needs', v_needs, 'places', v_places,
        'trips', v_questions);
end
$$;

alter function routing.plan_help(json) owner to saferoute_api;
comment on function routing.plan_help(json) is
'Build the route engine''s request for a call of api.help_nearby. Its trips belong to its first places, and are null where PostgreSQL must search. Returns null, or raises an error, if the caller must run api.help_nearby itself.';
grant execute on function routing.plan_help(json) to authenticator;
