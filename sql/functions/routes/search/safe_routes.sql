create or replace function core.safe_routes(p_wish core.walk_wish, p_guidance json default null) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_map record;
    v_trip core.trip;
    v_shortened core.trip;
    v_found core.found_walk[];
    v_offer core.walk_offer;
    v_error text;
    v_detail text;
    v_argument text;
begin
    -- 1. Read the request (requests/). The caller has checked the other arguments with core.checked_route_request.
    p_wish.guidance := core.guidance_options(p_guidance, p_wish.stops);
    for v_map in select * from core.trip_cities(p_wish.stops[1], p_wish.stops[cardinality(p_wish.stops)]) loop
        begin
            -- 2. Plan the trip (planning/).
            v_trip := core.plan_trip(v_map.city, v_map.to_city, p_wish);
            -- 3. Find walks (search/). In routing.plan_walks and routing.format_walks, the route engine does this.
            v_found := core.find_walks(v_trip, p_wish.aversions, p_wish.max_detour);
            if v_found = '{}' then
                v_shortened := core.cut_at_closure(v_map.to_city, v_trip, p_wish.stops[cardinality(p_wish.stops)]);
                if v_shortened.closed_end_edge is not null then
                    v_trip := v_shortened;
                    v_found := core.find_walks(v_trip, p_wish.aversions, p_wish.max_detour);
                end if;
            end if;
            if v_found = '{}' then
                perform core.fail_on_argument('SR012', w.detail, w.argument) from core.why_no_walk(v_trip) as w;
            end if;
            -- 4. Choose (choosing/).
            v_offer := core.choose_walks(v_map.city, v_trip, p_wish, v_found);
            -- 5. Describe (responses/).
            return core.format_walks(v_map.city, v_offer, p_wish.guidance)::json;
        exception
            -- Try the next city's map, which may have the street or connection that this one lacks. If all maps fail,
            -- report the first map's error.
            when sqlstate 'SR011' or sqlstate 'SR012' or sqlstate 'SR170' then
                if v_error is null then
                    get stacked diagnostics v_error = returned_sqlstate, v_detail = pg_exception_detail,
                        v_argument = column_name;
                end if;
        end;
    end loop;
    perform core.fail_on_argument(coalesce(v_error, 'SR012'), v_detail, v_argument);
end
$$;

comment on function core.safe_routes(core.walk_wish, json) is
'Returns the response of api.safe_routes as a GeoJSON FeatureCollection. It tries the maps that core.trip_cities returns, in order, and uses the first one on which a walk exists.';
grant execute on function core.safe_routes(core.walk_wish, json) to saferoute_api;
