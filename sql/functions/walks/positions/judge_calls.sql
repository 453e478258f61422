create or replace function core.judge_calls(
    p_user_ids uuid[], p_calls json, p_times tstzmultirange, out points core.uploaded_point[],
    out widening core.uploaded_point[], out newest core.uploaded_point[], out urgent_ids uuid[], out has_late boolean,
    out doubted core.uploaded_point[]
) returns record
language plpgsql stable parallel safe security invoker
as $$
declare
    v_row record;
    v_point core.uploaded_point;
    v_journey_id uuid;
    v_before geometry;
    v_before_at timestamptz;
    v_rank timestamptz;
    v_best_rank timestamptz;
    v_live_count integer := 0;
    v_unusual_ids uuid[];
begin
    -- A loop costs less than window functions, which are slow to start.
    for v_row in
        select
            c.nth,
            c.journey_id,
            c.user_id,
            p.recorded_at,
            p.speed_mps,
            p.accuracy_m,
            p.battery_pct,
            -- A queue arrives in many uploads a second, and one look at its clock tells as much as all.
            coalesce(k.heard_at < now() - interval '4 seconds', core.is_clock_in_doubt(p.recorded_at, now(), j.queued))
                as is_doubted,
            l.geom as live_geom,
            l.recorded_at as live_at,
            l.accuracy_m as live_accuracy_m,
            case when p.recorded_at >= j.points_from and p.recorded_at < j.points_until then j.cells end as known_cells,
            case
                when
                    p_times @> p.recorded_at and (j.ended_at is null or p.recorded_at <= j.ended_at)
                    -- This square lies inside the exact limit (core.journey_reach), which is far slower to compute.
                    and abs(p.lon - j.lon) < 2.5 and abs(p.lat - j.lat) < 2.5 and core.is_place(p.lon, p.lat)
                    then st_point(p.lon, p.lat, 4326)
            end as geom
        from rows from (
            json_to_recordset(p_calls) as (journey_id uuid, points json), unnest(p_user_ids)
        ) with ordinality as c (journey_id, points, user_id, nth)
        cross join lateral (
            select
                i.ended_at, i.points_from, i.points_until, i.cells, st_x(i.origin) as lon, st_y(i.origin) as lat,
                core.queued_in_walk(i.created_at, i.points_until) as queued
            from core.journeys as i
            where
                i.journey_id = c.journey_id and i.erasing_since is null and i.clock_ahead_by is null
                -- IS TRUE keeps the planner from using the index of users.
                and (i.user_id = c.user_id) is true
            -- OFFSET 0 forces one index lookup per call. For an ordinary join, the planner would hash all journeys.
            offset 0
        ) as j
        left join lateral (
            select i.geom, i.recorded_at, i.accuracy_m from core.live_positions as i
            where i.journey_id = c.journey_id
            offset 0
        ) as l on true
        left join lateral (
            select i.correction, i.uploads, i.heard_at from core.phone_clocks as i
            where i.source_id = c.journey_id
            offset 0
        ) as k on true
        cross join lateral core.read_points(c.points) as p
        -- core.record_points adds the positions of a walker with an open alert to that alert.
        where not exists (select from core.alerts as a where a.user_id = c.user_id and a.ended_at is null offset 0)
            -- It also knows the device, to which the correction that the next upload may bring must belong.
            and coalesce(k.correction = '0' and k.uploads < 2, true)
        order by c.journey_id, p.recorded_at
    loop
        if v_row.journey_id is distinct from v_journey_id then
            v_journey_id := v_row.journey_id;
            v_before := v_row.live_geom;
            v_before_at := null;
            v_best_rank := null;
            has_late := has_late or v_row.recorded_at <= v_row.live_at;
        end if;
        -- Judging a jump needs the stored positions, which this role may not read.
        if v_row.geom is null or v_row.recorded_at = v_before_at
            or core.is_leap(v_before, coalesce(v_before_at, v_row.live_at), v_row.geom, v_row.recorded_at)
        then
            v_unusual_ids := array_append(v_unusual_ids, v_journey_id);
        end if;
        v_before := v_row.geom;
        v_before_at := v_row.recorded_at;
        v_point := (
            v_row.nth, v_journey_id, v_row.user_id, v_row.recorded_at, st_geohash(v_row.geom, 5), v_row.geom,
            v_row.speed_mps, v_row.accuracy_m, v_row.battery_pct
        )::core.uploaded_point;
        points := array_append(points, v_point);
        if (v_point.cell = any(v_row.known_cells)) is not true then
            widening := array_append(widening, v_point);
        end if;
        -- Only a journey's newest point, which comes last, says anything about the phone's clock.
        if doubted[cardinality(doubted)].journey_id = v_journey_id then
            doubted := case when cardinality(doubted) > 1 then trim_array(doubted, 1) end;
        end if;
        if v_row.is_doubted then
            doubted := array_append(doubted, v_point);
        end if;
        if core.is_urgent_point(v_row.battery_pct, v_row.recorded_at - now()) then
            urgent_ids := array_append(urgent_ids, v_journey_id);
        end if;
        -- Show the newest position, but prefer a good one to less accurate ones that are up to a minute newer.
        if core.position_quality(v_row.accuracy_m) = 'good' then
            v_rank := v_row.recorded_at + interval '1 minute';
        else
            v_rank := case core.position_quality(v_row.accuracy_m)
                when 'poor' then v_row.recorded_at else '-infinity'
            end;
            continue when v_rank < v_best_rank or core.supersedes(
                v_row.geom, v_row.recorded_at, v_row.accuracy_m, v_row.live_geom, v_row.live_at, v_row.live_accuracy_m
            ) is not true;
        end if;
        v_live_count := v_live_count + (v_best_rank is null)::integer;
        v_best_rank := v_rank;
        newest[v_live_count] := v_point;
    end loop;
    if v_unusual_ids is not null then
        points := (select array_agg(p) from unnest(points) as p where p.journey_id <> all(v_unusual_ids));
        widening := (select array_agg(p) from unnest(widening) as p where p.journey_id <> all(v_unusual_ids));
        newest := (select array_agg(p) from unnest(newest) as p where p.journey_id <> all(v_unusual_ids));
        doubted := (select array_agg(p) from unnest(doubted) as p where p.journey_id <> all(v_unusual_ids));
        urgent_ids := (select array_agg(u) from unnest(urgent_ids) as u where u <> all(v_unusual_ids));
    end if;
end
$$;

comment on function core.judge_calls(uuid[], json, tstzmultirange) is
'Returns the points of many api.record_points calls, in the order of journey and time. It omits all points of a '
'journey that needs special handling (see core.record_points_together) or has a point outside p_times. widening has '
'the points on a new day or in a new cell, newest those to show to watchers, and urgent_ids the journeys for '
'core.note_urgent_walks. has_late is true if a point is no newer than its live position. doubted has the newest '
'point of each journey for core.follow_clock.';
grant execute on function core.judge_calls(uuid[], json, tstzmultirange) to saferoute_ingest;
