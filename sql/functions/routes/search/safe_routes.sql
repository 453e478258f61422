create or replace function core.safe_routes(p_wish core.walk_wish, p_guidance json default null) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_guidance constant jsonb := core.guidance_options(p_guidance, p_wish.stops);
    v_map record;
    v_trip core.trip;
    v_found core.found_walk[];
    v_error text;
    v_detail text;
    v_argument text;
begin
    for v_map in select * from core.trip_cities(p_wish.stops[1], p_wish.stops[cardinality(p_wish.stops)]) loop
        begin
            v_trip := core.plan_trip(v_map.city, v_map.to_city, p_wish.stops, p_wish.depart_at, p_wish.avoid, p_wish.needs);
            v_found := core.find_walks(v_trip, p_wish.aversions, p_wish.max_detour);
            if v_found = '{}' then
                perform core.fail_on_argument('SR012', w.detail, w.argument) from core.why_no_walk(v_trip) as w;
            end if;
            return core.format_walks(v_trip, v_found, p_wish.aversions, p_wish.max_detour, v_guidance)::json;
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
