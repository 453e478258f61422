create or replace function core.follow_points(
    p_watch core.watches, p_points core.journey_points[], out watch core.watches, out has_arrived boolean
)
language plpgsql stable parallel safe security invoker
as $$
declare
    v_point core.journey_points;
    v_quality text;
    v_needs_close_look boolean;
    v_at_m geometry;
    v_located_m geometry;
    v_away_m float8;
    v_error_m float8;
    v_allowed_m float8 := p_watch.deviation_m;
    v_gap geometry;
    v_farther_m float8;
    v_arrival record;
    v_anchor geometry := p_watch.last_position;
    v_anchor_at timestamptz := p_watch.located_at;
    v_place_m float8;
    v_moved_m float8;
    v_seconds float8;
    v_weight float8;
begin
    watch := p_watch;
    has_arrived := false;
    v_point := p_points[cardinality(p_points)];
    if core.position_quality(v_point.accuracy_m) <> 'invalid' then
        v_at_m := st_transform(v_point.geom, st_srid(watch.destination_m));
    end if;
    v_needs_close_look := core.is_on_course(watch, v_at_m, v_point.accuracy_m) is not true;
    watch.heard_at := coalesce(v_point.recorded_at, watch.heard_at);
    foreach v_point in array p_points loop
        watch.battery_pct := core.battery_charge(v_point.battery_pct, watch.battery_pct);
        v_quality := core.position_quality(v_point.accuracy_m);
        continue when v_quality = 'invalid';

        if v_needs_close_look then
            if watch.destination_m is not null then
                v_at_m := st_transform(v_point.geom, st_srid(watch.destination_m));
                if core.may_be_arriving(watch, v_at_m, 0) then
                    v_arrival := core.follow_arrival(watch, v_at_m, v_point);
                    watch := v_arrival.watch;
                    has_arrived := v_arrival.has_arrived or (has_arrived and watch.arriving_since is not null);
                end if;
            end if;

            v_error_m := core.greatest_error(v_point.accuracy_m);
            if watch.is_riding then
                -- A ride is off course by the distance that it has lost. One-way streets, bridges and ring roads cost some.
                watch.nearest_m := least(watch.nearest_m, st_distance(watch.destination_m, v_at_m) + v_error_m);
                v_away_m := st_distance(watch.destination_m, v_at_m) - watch.nearest_m;
                -- Allow 1 km, or 10 % of her closest distance to the destination if that is more.
                v_allowed_m := greatest(1000, watch.nearest_m / 10);
            else
                v_away_m := st_distance(watch.route_m, v_at_m);
            end if;
            -- A route may begin or end up to 300 m from what she asked for, and she has to walk the rest.
            if v_away_m > v_allowed_m * 0.8 and not watch.is_riding then
                foreach v_gap in array array[
                    st_makeline(watch.start_m, st_startpoint(watch.route_m)), st_makeline(st_endpoint(watch.route_m), watch.destination_m)
                ] loop
                    v_away_m := least(v_away_m, case when st_length(v_gap) <= 300 then st_distance(v_gap, v_at_m) end);
                end loop;
                -- From a closure she may take any way to her door, as long as she gets no farther from it.
                v_farther_m := st_distance(watch.destination_m, v_at_m) - st_distance(watch.destination_m, st_endpoint(watch.route_m));
                if v_away_m > v_allowed_m * 0.8 and v_farther_m < v_away_m and core.ends_at_closure(
                    st_transform(st_endpoint(watch.route_m), 4326), st_transform(watch.destination_m, 4326)
                ) then
                    v_away_m := greatest(0, v_farther_m);
                end if;
                if st_distance(watch.building_m, v_at_m) = 0 then
                    -- A position that may have drifted in from outside neither begins nor ends a deviation.
                    v_away_m := case when core.is_indoors(watch, v_at_m, v_point.accuracy_m) then 0 end;
                end if;
            end if;
            if v_away_m - v_error_m > v_allowed_m then
                watch.off_route_points := watch.off_route_points + 1;
                watch.off_route_since := coalesce(watch.off_route_since, v_point.recorded_at);
                if watch.is_straying_known then
                    -- Her "I'm OK" does not cover being taken further and further from her destination.
                    watch.nearest_m := least(watch.nearest_m, st_distance(watch.destination_m, v_at_m) + v_error_m);
                    watch.is_straying_known := st_distance(watch.destination_m, v_at_m) - v_error_m <= watch.nearest_m + 500;
                end if;
                if watch.off_route_points >= 3 and not watch.is_straying_known
                    and v_point.recorded_at >= watch.off_route_since + interval '30 seconds'
                then
                    watch.strayed_at := coalesce(watch.strayed_at, v_point.recorded_at);
                end if;
            -- Check whether the walker is back on the route. Subtract the position's accuracy from its distance to the
            -- route only if the position is rated "good". Otherwise an inaccurate position could end a real deviation.
            elsif v_quality <> 'useless'
                and v_away_m - (case when v_quality = 'good' then coalesce(v_point.accuracy_m, 0) else 0 end) <= v_allowed_m * 0.8
            then
                watch.off_route_points := 0;
                watch.off_route_since := null;
                watch.strayed_at := null;
                watch.is_straying_known := false;
            end if;
        end if;

        continue when v_quality = 'useless';
        watch.last_position := v_point.geom;
        watch.located_at := v_point.recorded_at;
        v_located_m := v_at_m;
        if watch.still_after is not null then
            -- Positions count as one place within 50 m, or within twice their accuracy if that is more.
            v_place_m := greatest(50, 2 * v_point.accuracy_m);
            v_moved_m := core.metres_apart(watch.still_at, v_point.geom);
            if coalesce(v_moved_m > v_place_m, true) then
                -- She may be lying at the edge of the place, where noise alone crosses it. So the next place is the
                -- one that she reached halfway, and its time counts from then. Overlapping places would warn more
                -- slow walkers, which the 15 s make up for. They would not for the wider places of coarse positions.
                if v_moved_m is not null and v_place_m = 50
                    and core.metres_apart(watch.halfway_at, v_point.geom) <= v_place_m
                then
                    watch.still_since := least(watch.halfway_since + interval '15 seconds', v_point.recorded_at);
                    watch.still_at := watch.halfway_at;
                else
                    watch.still_since := v_point.recorded_at;
                    watch.still_at := v_point.geom;
                end if;
                watch.halfway_since := null;
                watch.halfway_at := null;
            elsif watch.halfway_since is null and v_moved_m > v_place_m / 2 then
                watch.halfway_since := v_point.recorded_at;
                watch.halfway_at := v_point.geom;
            end if;
        end if;
        -- Coarse positions show a stop only once she could have walked well out of that circle.
        if v_point.accuracy_m > 25 then
            watch.shortest_stop := make_interval(secs => 6 * v_point.accuracy_m / coalesce(watch.stated_pace_mps, core.walking_speed()));
        elsif watch.shortest_stop is not null then
            watch.shortest_stop := null;
        end if;
        v_seconds := date_part('epoch', v_point.recorded_at - v_anchor_at);
        if v_quality = 'good' and coalesce(v_seconds >= 10, true) then
            if v_seconds <= 300 then
                v_weight := exp(-v_seconds / 120);
                watch.pace_mps := coalesce(watch.pace_mps, watch.stated_pace_mps, core.walking_speed()) * v_weight
                + core.metres_apart(v_anchor, v_point.geom) / v_seconds * (1 - v_weight);
            end if;
            v_anchor := v_point.geom;
            v_anchor_at := v_point.recorded_at;
        end if;
    end loop;
    if v_located_m is not null then
        watch.eta := core.estimated_arrival(watch, v_located_m, watch.located_at);
    end if;
exception
    -- Ignore positions that cannot be projected into this UTM zone, such as a position on the other side of the Earth,
    -- so that the watch goes on and its deadlines still apply.
    when data_exception or internal_error then
        watch := p_watch;
        watch.heard_at := p_points[cardinality(p_points)].recorded_at;
        has_arrived := false;
end
$$;

comment on function core.follow_points(core.watches, core.journey_points[]) is
'Updates a watch from new positions, in order. It tracks arrival (core.follow_arrival), deviation from the route, pace, standing still and battery level. A position is off the route if its distance from the route exceeds deviation_m plus core.greatest_error. The walker has left the route after three such positions that span at least 30 s, and is back on it when within 80 % of deviation_m. A ride is judged in the same way, by how much further it is from the destination than it has been. Returns the updated watch without storing it.';
grant execute on function core.follow_points(core.watches, core.journey_points[]) to saferoute_api, saferoute_tasks;
