create or replace function core.record_points(
    p_user_id uuid, p_journey_id uuid, p_points json, p_now timestamptz default now()
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_journey core.journeys := core.hold_journey(p_user_id, p_journey_id);
    v_near box;
    v_since timestamptz := lower(core.accepted_times(p_now));
    v_until timestamptz := least(upper(core.accepted_times(p_now)), v_journey.ended_at + interval '1 microsecond');
    v_is_ahead boolean := v_journey.clock_ahead_by is not null;
    v_ahead_by interval;
    v_ahead_at timestamptz;
    v_points integer;
    v_readable json;
    v_storable json;
    v_unreadable bigint [];
    v_times tstzmultirange;
    v_found_times tstzmultirange;
    v_accepted bigint;
    v_newest core.journey_points [];
    v_battery_pct real;
    v_live core.journey_points;
    v_quarantined json := '[]';
begin
    v_points := core.count_points(p_points);
    p_points := core.retimed_points(
        p_user_id, p_journey_id, core.calling_device(p_user_id), p_points, p_now,
        core.queued_in_walk(v_journey.created_at, v_journey.points_until)
    );
    v_readable := p_points;
    v_storable := p_points;
    if not core.is_place(st_x(v_journey.origin), st_y(v_journey.origin)) then
        v_journey := core.adopt_origin(v_journey, p_points);
    end if;
    v_near := core.journey_reach(v_journey);
    -- Nearly every batch is stored on the first attempt. After an error, retry without the points that caused it.
    loop
        begin
            if v_is_ahead and v_ahead_by is null then
                select c.points, c.ahead_by, c.ahead_at into v_readable, v_ahead_by, v_ahead_at
                from core.correct_clock(v_journey, v_readable, p_now) as c;
                v_storable := coalesce(core.points_within(v_readable, v_times), v_readable);
            end if;
            select s.accepted, s.newest, s.least_battery_pct into v_accepted, v_newest, v_battery_pct
            from core.store_points(p_user_id, p_journey_id, v_storable, v_since, v_until, v_near) as s;
            -- If the phone's clock turns out to be fast, raise an error to roll back the insert, and retry with
            -- corrected times. Checking before the insert would parse every batch twice.
            if not v_is_ahead and v_newest[cardinality(v_newest)].recorded_at > p_now + core.clock_tolerance() then
                raise exception 'The positions have times in the future. Retrying with a correction for the clock of the phone.';
            end if;
            exit;
        exception when raise_exception then
            -- A DBA's trigger may raise this error too, and would do so on every retry.
            if v_is_ahead then
                raise;
            end if;
            v_is_ahead := true;
        when data_exception or check_violation then
            -- A row without a partition raises a check violation, so retry with only the points that have a partition.
            -- Any other check violation recurs on the retry and is raised then.
            v_found_times := core.period_times('core.journey_points');
            if v_times = v_found_times then
                raise;
            end if;
            v_times := v_found_times;
            begin
                v_storable := core.points_within(v_readable, v_times);
            exception when data_exception then
                select r.readable, r.unreadable into v_readable, v_unreadable from core.readable_points(p_points) as r;
                v_storable := core.points_within(v_readable, v_times);
            end;
        end;
    end loop;
    if v_ahead_by > '0' then
        update core.journeys as j set clock_ahead_by = v_ahead_by, clock_ahead_at = v_ahead_at where j.journey_id = p_journey_id;
    end if;
    perform core.add_alert_positions(p_user_id, v_readable);
    if cardinality(v_newest) > 0 then
        v_live := core.live_point(v_newest);
        perform core.publish_positions(array[(
            1, v_live.journey_id, v_live.user_id, v_live.recorded_at, v_live.cell, v_live.geom, v_live.speed_mps,
            v_live.accuracy_m, v_live.battery_pct
        )::core.uploaded_point]);
        if core.is_urgent_point(v_battery_pct, v_newest[cardinality(v_newest)].recorded_at - p_now) then
            perform core.note_urgent_walks(array[p_journey_id]);
        end if;
    end if;
    if v_accepted < v_points then
        v_quarantined := core.quarantine_points(
            p_user_id, v_journey, p_points, v_readable, v_unreadable, v_near, v_times
        );
    end if;
    return json_build_object(
        'accepted', v_accepted,
        'duplicates', v_points - v_accepted - json_array_length(v_quarantined),
        'quarantined', v_quarantined
    );
end
$$;

comment on function core.record_points(uuid, uuid, json, timestamptz) is
'Stores a batch of positions of the user''s own journey, and publishes the live position. Points that cannot be stored are quarantined with a reason, and the rest are kept. If a batch is sent again, its points are counted as duplicates. Points recorded before the journey ended are accepted afterwards too, because phones upload late.';
grant execute on function core.record_points(uuid, uuid, json, timestamptz) to saferoute_api;
