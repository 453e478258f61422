create or replace function core.with_route(p_watch core.watches, p_journey core.journeys, p_route text)
returns core.watches
language plpgsql stable parallel safe security invoker
as $$
declare
    -- Ignore an origin of 0,0, which means that the walk was started before the phone had a GPS fix.
    v_origin constant geometry := case when core.is_place(st_x(p_journey.origin), st_y(p_journey.origin)) then p_journey.origin end;
    v_route geometry;
    v_is_new_route boolean;
    v_srid integer;
    v_destination geometry;
    v_goals_m geometry;
    v_gap_m float8;
begin
    if p_route is not null then
        v_route := core.read_route(p_route);
        if v_origin is not null and not st_startpoint(v_route)::point <@ core.journey_reach(p_journey) then
            perform core.fail('SR018', 'route must begin within 300 km of the start of the walk. Check the order of longitude and latitude.');
        end if;
    end if;
    v_is_new_route := p_watch.last_seq = 0 or p_watch.is_riding or v_route is distinct from p_watch.route;
    if v_is_new_route then
        v_srid := core.metric_srid(coalesce(st_startpoint(v_route), v_origin, p_journey.destination, p_journey.origin));
        v_destination := coalesce(p_journey.destination, st_endpoint(v_route));
        if p_watch.last_seq > 0 and v_route is null then
            v_destination := st_transform(p_watch.destination_m, 4326);
        elsif p_watch.last_seq > 0 and p_journey.destination is not null then
            -- If the new route ends somewhere else than the old one, its end becomes the destination.
            v_destination := case
                when core.metres_apart(st_endpoint(v_route), p_journey.destination) <= 200 then p_journey.destination
                when core.metres_apart(st_endpoint(v_route), st_endpoint(p_watch.route)) <= 200
                    or core.ends_at_closure(st_endpoint(v_route), st_transform(p_watch.destination_m, 4326))
                    then st_transform(p_watch.destination_m, 4326)
                else st_endpoint(v_route)
            end;
        end if;
        p_watch.route := v_route;
        -- Simplify the route with a tolerance of 2 m, which is finer than any phone's accuracy. This saves time,
        -- because every new position is compared with the whole route.
        p_watch.route_m := st_simplify(st_transform(v_route, v_srid), 2);
        if p_watch.last_seq = 0 or p_watch.start_m is not null or p_watch.destination_m is null then
            p_watch.start_m := st_transform(coalesce(v_origin, st_startpoint(v_route)), v_srid);
        end if;
        p_watch.destination_m := st_transform(v_destination, v_srid);
        p_watch := core.with_door(p_watch);
        v_goals_m := st_collect(p_watch.destination_m, p_watch.door_m);
        -- Treat the route as a round trip if its start is near the destination and the route is far longer than the
        -- distance between the two.
        v_gap_m := st_distance(st_startpoint(p_watch.route_m), v_goals_m);
        p_watch.checkpoints_m := null;
        if v_gap_m <= 150 and st_length(p_watch.route_m) > greatest(300, 3 * v_gap_m) then
            select st_collect(st_lineinterpolatepoint(p_watch.route_m, (n.nth - 0.5) / 24)) into p_watch.checkpoints_m
            from generate_series(1, 24) as n (nth);
        end if;
        p_watch.last_leg := case when p_watch.checkpoints_m is null then core.last_leg(p_watch.route_m, v_goals_m) end;
        if p_watch.checkpoints_m is not null or p_watch.last_leg is not null
            or st_distance(st_collect(v_goals_m, p_watch.building_m), st_transform(p_watch.last_position, v_srid)) > 100 then
            p_watch.arriving_since := null;
        end if;
        p_watch := core.without_deviation(p_watch);
    end if;
    if p_watch.is_riding then
        p_watch.is_riding := false;
        p_watch.pace_mps := null;
        p_watch.still_since := null;
        p_watch.still_at := null;
    end if;
    return p_watch;
end
$$;

comment on function core.with_route(core.watches, core.journeys, text) is
'Returns the watch with its planned route set to p_route (GeoJSON, an encoded polyline, or null for none) and projected to metres, which ends a ride. The watch''s destination is that of the walk or, if the walk has none, the end of the route. A round trip also gets checkpoints along the route, which core.follow_arrival uses to tell its end from its start.';
grant execute on function core.with_route(core.watches, core.journeys, text) to saferoute_api;
