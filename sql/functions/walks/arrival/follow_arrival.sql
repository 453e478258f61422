create or replace function core.follow_arrival(
    p_watch core.watches, p_at_m geometry, p_point core.journey_points, out watch core.watches, out has_arrived boolean
)
language plpgsql stable parallel safe security invoker
as $$
declare
    c_door constant float8 := 50; -- Within this many metres, the walker is at the destination.
    -- Beyond this many metres, the walker has left the destination again. The value exceeds c_door because GPS
    -- positions drift indoors.
    c_gone constant float8 := 75;
    -- Both circles are this much smaller around the door, whose place is known better.
    c_exact constant float8 := 20;
    v_accuracy_m constant float8 := coalesce(p_point.accuracy_m, 0);
    -- The circles allow for the errors of good positions. A coarse one must not take her away from her door or start.
    v_error_m constant float8 := greatest(v_accuracy_m, core.greatest_error(core.poor_accuracy(p_point.accuracy_m)));
    v_away_m float8 := least(st_distance(p_watch.destination_m, p_at_m), st_distance(p_watch.door_m, p_at_m) + c_exact);
    v_outside_m constant float8 := st_distance(p_watch.building_m, p_at_m);
    v_length_m float8;
    v_step geometry;
    v_reach_m float8;
    v_is_approach boolean;
    v_from geometry;
    v_from_at timestamptz := p_watch.located_at;
    v_moved_m constant float8 := st_distance(p_watch.stop_m, p_at_m);
begin
    -- A plausible step between two positions is 50 m, plus 2.5 m/s or twice her own pace. After a jump, she must walk
    -- on by 15 m, or stop. She has stopped while she stays within 25 m, or more if her positions are inaccurate. If her
    -- route passes the house and comes back, she must have been seen on the later part, or stop for three minutes.
    watch := p_watch;
    has_arrived := false;
    -- A position on the sidewalk often drifts just across the wall. So she must be seen clearly inside. Only after
    -- that may positions drift out.
    if (v_outside_m = 0) is true and core.is_indoors(watch, p_at_m, p_point.accuracy_m) then
        v_away_m := 0;
    elsif st_distance(watch.building_m, watch.stop_m) = 0 and v_moved_m - v_error_m <= c_gone then
        v_away_m := least(v_away_m, c_door + greatest(v_outside_m, 1));
    end if;
    if watch.start_m is not null then
        -- The walker counts as having left the start once they are 100 m from it, or half the distance to the
        -- destination if that is less. On a round trip the threshold is always 100 m, so that GPS drift alone cannot
        -- exceed it.
        v_length_m := case
            when st_distance(watch.start_m, watch.building_m) = 0 then 0
            else least(st_distance(watch.start_m, watch.destination_m), greatest(c_door + 1, coalesce(st_distance(watch.start_m, watch.door_m), 'infinity')))
        end;
        if st_distance(watch.start_m, p_at_m) - v_error_m
            > (case when v_length_m > c_door then least(100, v_length_m / 2) else 100 end)
        then
            watch.start_m := null;
        end if;
    end if;
    if watch.checkpoints_m is not null and core.position_quality(p_point.accuracy_m) <> 'useless' then
        -- Mark as passed every checkpoint of a round trip that lies near the straight line from the previous position
        -- to this one. Testing only the position itself would miss the checkpoints that the walker passed while no
        -- positions were recorded.
        v_step := coalesce(st_makeline(st_transform(watch.last_position, st_srid(p_at_m)), p_at_m), p_at_m);
        v_reach_m := least(greatest(st_length(watch.route_m) / 24, 30), 100);
        if st_distance(watch.checkpoints_m, v_step) <= v_reach_m then
            select case when count(*) > 8 then st_collect(c.geom) end into watch.checkpoints_m
            from st_dump(watch.checkpoints_m) as c
            where st_distance(c.geom, v_step) > v_reach_m;
        end if;
    end if;
    if v_away_m - v_error_m > c_gone then
        watch.arriving_since := null;
        watch.stop_m := null;
        if watch.last_leg is not null and st_distance(watch.route_m, p_at_m) <= 50 and st_linelocatepoint(watch.route_m, p_at_m) > watch.last_leg then
            watch.last_leg := null;
        end if;
    elsif v_away_m <= c_door and core.position_quality(p_point.accuracy_m) = 'good'
        and watch.start_m is null and watch.checkpoints_m is null
        and (watch.arriving_since is not null or coalesce(v_outside_m = 0, watch.door_m is null) or not core.is_cut_off(watch, p_at_m, v_accuracy_m))
    then
        -- She must have come at a pace like her own. A position that has jumped here counts only once she walks on or stays.
        -- Variables keep the test a simple expression. As a query, it would be planned again for each position.
        v_from := coalesce(watch.last_position, st_transform(p_watch.start_m, 4326));
        if v_from_at is null then
            select j.started_at into v_from_at from core.journeys as j where j.journey_id = watch.journey_id;
        end if;
        v_is_approach := coalesce(v_moved_m > 15, not core.is_leap(
            v_from, v_from_at,
            p_point.geom, p_point.recorded_at, greatest(case when watch.is_riding then 15 else 2.5 end, 2 * watch.pace_mps)
        ), true);
        -- Indoors, positions scatter. At the end of her route that is likelier than that she walks on.
        if coalesce(v_moved_m > greatest(25, v_accuracy_m * case when watch.route_m is not null and watch.last_leg is null then 2.5 else 1 end), true) then
            watch.stop_m := p_at_m;
            watch.stop_since := p_point.recorded_at;
        end if;
        -- With a part of the route still ahead, the stop must be longer than a wait at the lights.
        has_arrived := p_point.recorded_at >= watch.stop_since + case when watch.last_leg is null then interval '1 minute' else '3 minutes' end
            or (p_point.recorded_at >= watch.arriving_since + interval '150 seconds') is true;
        if has_arrived or v_is_approach and watch.last_leg is null then
            watch.arriving_since := coalesce(watch.arriving_since, p_point.recorded_at);
        end if;
    end if;
end
$$;

comment on function core.follow_arrival(core.watches, geometry, core.journey_points) is
'Works out from one valid position whether the walker has arrived. p_at_m is that position in projected coordinates (metres). The walker is at the destination once a position rated "good" (core.position_quality) lies within 50 m of it, within 30 m of one of its doors or inside its building, after a plausible approach on the last leg of the route. They must first have left the start and, on a round trip, have passed 16 of the 24 checkpoints along the route. They have arrived once they have stopped there. Returns the updated watch without storing it.';
grant execute on function core.follow_arrival(core.watches, geometry, core.journey_points)
to saferoute_api, saferoute_tasks;
