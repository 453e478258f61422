create or replace function core.store_calls(
    p_user_ids uuid[], p_calls json, p_times tstzmultirange,
    out answers text[], out widened json, out newest core.journey_points[]
)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    with calls as materialized (
        select
            c.nth, c.points, j.journey_id, j.user_id, j.ended_at, j.points_from, j.points_until, j.cells,
            st_x(j.origin) as lon, st_y(j.origin) as lat,
            l.geom as live_geom, l.recorded_at as live_at, l.accuracy_m as live_accuracy_m
        from rows from (
            json_to_recordset(p_calls) as (journey_id uuid, points json), unnest(p_user_ids)
        ) with ordinality as c (journey_id, points, user_id, nth)
        cross join lateral (
            select i.*
            from core.journeys as i
            where i.journey_id = c.journey_id
            -- OFFSET 0 forces one index lookup per call. For an ordinary join, the planner would build a hash table of
            -- all journeys.
            offset 0
        ) as j
        left join lateral (select i.* from core.live_positions as i where i.journey_id = c.journey_id offset 0) as l on true
        where j.user_id = c.user_id and j.erasing_since is null and j.clock_ahead_by is null
            -- Leave the positions of a walker with an open alert to core.record_points, which adds them to the alert.
            and not exists (select from core.alerts as a where a.user_id = c.user_id and a.ended_at is null offset 0)
    ),

    points as materialized (
        select
            r.*,
            lag(r.geom, 1, r.live_geom) over walk as geom_before,
            lag(r.recorded_at, 1, r.live_at) over walk as before,
            lag(r.recorded_at) over walk = r.recorded_at and lag(r.nth) over walk = r.nth as is_same_moment
        from (
            select
                c.nth, c.journey_id, c.user_id, p.recorded_at, p.speed_mps, p.accuracy_m, p.battery_pct,
                st_point(p.lon, p.lat, 4326) as geom, c.live_geom, c.live_at, c.live_accuracy_m,
                c.points_from, c.points_until, c.cells,
                coalesce(
                    p.recorded_at between lower(core.accepted_times(now())) and now() + core.clock_tolerance()
                    and (c.ended_at is null or p.recorded_at <= c.ended_at)
                    and (p_times is null or p_times @> p.recorded_at)
                    -- Accept only points within 2.5 degrees of the journey's origin in each direction. This square lies
                    -- inside the exact limit (core.journey_reach), which is far slower to compute.
                    and abs(p.lon - c.lon) < 2.5 and abs(p.lat - c.lat) < 2.5
                    and core.is_place(p.lon, p.lat),
                    false
                ) as is_plain
            from calls as c
            cross join lateral core.read_points(c.points) as p
            offset 0
        ) as r
        window walk as (partition by r.journey_id, r.is_plain order by r.recorded_at, r.nth)
    ),

    -- Leave unusual requests to core.record_points: those with a point that failed the checks above, with two positions
    -- at the same time, or with a jump. Judging a jump needs the stored positions, which this role may not read.
    odd as materialized (
        select p.nth
        from points as p
        where not p.is_plain or p.is_same_moment or p.journey_id = any(array(
            select l.journey_id from points as l
            where case when l.is_plain then core.is_leap(l.geom_before, l.before, l.geom, l.recorded_at) end
        ))
    ),

    -- Insert in key order, or two concurrent runs of this function could deadlock.
    plain as materialized (
        select distinct on (u.journey_id, u.recorded_at, u.cell) u.*
        from (
            select p.*, st_geohash(p.geom, 5) collate "C" as cell
            from points as p
            where p.nth <> all(array(select o.nth from odd as o))
        ) as u
        order by u.journey_id, u.recorded_at, u.cell, u.nth
    ),

    stored as (
        insert into core.journey_points (
            journey_id, recorded_at, cell, user_id, geom, speed_mps, accuracy_m, battery_pct
        )
        select
            p.journey_id, p.recorded_at, p.cell, p.user_id, p.geom, p.speed_mps, p.accuracy_m, p.battery_pct
        from plain as p
        on conflict do nothing
        returning journey_id, recorded_at, cell
    ),

    answered as (
        select p.nth, json_build_object(
            'accepted', max(s.points), 'duplicates', count(*) - max(s.points), 'quarantined', '[]'::json
        )::text as answer
        from points as p
        -- Return no response for a request without any new point, so that the API runs it through core.record_points.
        -- What looks like a duplicate here may be a different position with the same time as a stored one, which that
        -- function keeps.
        inner join (
            select l.nth, count(*) as points
            from plain as l
            inner join stored as s using (journey_id, recorded_at, cell)
            group by l.nth
        ) as s on p.nth = s.nth
        group by p.nth
    ),

    wider as (
        select p.journey_id, min(p.recorded_at) as since, max(p.recorded_at) as until, array_agg(distinct p.cell) as cells
        from plain as p
        where not coalesce(p.points_from <= p.recorded_at and p.points_until > p.recorded_at and p.cell = any(p.cells), false)
        group by p.journey_id
    ),

    shown as (
        select distinct on (p.journey_id)
            core.journey_point(p.journey_id, p.recorded_at, p.cell, p.user_id, p.geom, p.speed_mps, p.accuracy_m, p.battery_pct) as point
        from plain as p
        where core.supersedes(p.geom, p.recorded_at, p.accuracy_m, p.live_geom, p.live_at, p.live_accuracy_m)
        -- Choose the newest position, but prefer a good one to less accurate ones that are up to a minute newer.
        -- core.supersedes applies the same rule.
        order by
            p.journey_id, core.position_quality(p.accuracy_m) = 'useless',
            p.recorded_at + interval '1 minute' * (core.position_quality(p.accuracy_m) = 'good')::integer desc
    )

    select
        (
            select array_agg(a.answer order by n.nth)
            from generate_series(1, cardinality(p_user_ids)) as n (nth)
            left join answered as a on n.nth = a.nth
        ),
        (select json_agg(w order by w.journey_id) from wider as w),
        array(select s.point from shown as s)
    into answers, widened, newest;
end
$$;

comment on function core.store_calls(uuid[], json, tstzmultirange) is
'Stores the points of many api.record_points calls in one statement; see core.record_points_together. `answers` has each call''s response as JSON text. A response is null, and none of the call''s points is stored, if the call needs special handling or has no new point. `widened` lists the journeys to pass to core.widen_journey, and `newest` has the new live position of each journey that moved; both are in journey_id order. p_times are the time ranges of the existing partitions, or null to assume that every point has a partition.';
grant execute on function core.store_calls(uuid[], json, tstzmultirange) to saferoute_ingest;
