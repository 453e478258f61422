create or replace function core.judge_calls(p_user_ids uuid[], p_calls json, p_times tstzmultirange)
returns table (point core.uploaded_point, is_late boolean, widens_journey boolean, is_live boolean)
language sql stable parallel safe security invoker
as $$
with points as (
    select
        c.nth,
        c.journey_id,
        c.user_id,
        p.recorded_at,
        p.speed_mps,
        p.accuracy_m,
        p.battery_pct,
        l.geom as live_geom,
        l.recorded_at as live_at,
        l.accuracy_m as live_accuracy_m,
        case when p.recorded_at >= j.points_from and p.recorded_at < j.points_until then j.cells end as known_cells,
        case
            when
                p_times @> p.recorded_at and (j.ended_at is null or p.recorded_at <= j.ended_at)
                -- This square lies inside the exact limit (core.journey_reach), which is far slower to compute.
                and abs(p.lon - j.lon) < 2.5 and abs(p.lat - j.lat) < 2.5 and core.is_place(p.lon, p.lat)
                then public.st_point(p.lon, p.lat, 4326)
        end as geom
    from rows from (
        json_to_recordset(p_calls) as (journey_id uuid, points json), unnest(p_user_ids)
    ) with ordinality as c (journey_id, points, user_id, nth)
    cross join lateral (
        select
            i.user_id, i.ended_at, i.points_from, i.points_until, i.cells,
            public.st_x(i.origin) as lon, public.st_y(i.origin) as lat
        from core.journeys as i
        where i.journey_id = c.journey_id and i.erasing_since is null and i.clock_ahead_by is null
        -- OFFSET 0 forces one index lookup per call. For an ordinary join, the planner would hash all journeys.
        offset 0
    ) as j
    left join lateral (
        select i.geom, i.recorded_at, i.accuracy_m from core.live_positions as i
        where i.journey_id = c.journey_id
        offset 0
    ) as l on true
    cross join lateral core.read_points(c.points) as p
    where
        j.user_id = c.user_id
        -- core.record_points adds the positions of a walker with an open alert to that alert.
        and not exists (select from core.alerts as a where a.user_id = c.user_id and a.ended_at is null offset 0)
    order by c.journey_id, p.recorded_at
),

steps as (
    select
        p.*,
        public.st_geohash(p.geom, 5) as cell,
        lag(p.geom, 1, p.live_geom) over walk as geom_before,
        lag(p.recorded_at) over walk as before_at
    from points as p
    window walk as (partition by p.journey_id order by p.recorded_at)
)

select
    w.point,
    w.is_late,
    w.widens_journey,
    w.is_live
from (
    select
        (
            s.nth, s.journey_id, s.user_id, s.recorded_at, s.cell, s.geom, s.speed_mps, s.accuracy_m, s.battery_pct
        )::core.uploaded_point as point,
        s.recorded_at <= s.live_at as is_late,
        (s.cell = any(s.known_cells)) is not true as widens_journey,
        -- Choose the newest position, but prefer a good one to less accurate ones that are up to a minute newer.
        s.recorded_at = (max(array[
            case core.position_quality(s.accuracy_m)
                when 'good' then s.recorded_at + interval '1 minute'
                when 'poor' then s.recorded_at
                else '-infinity'
            end,
            s.recorded_at
        ]) filter (
            where core.supersedes(s.geom, s.recorded_at, s.accuracy_m, s.live_geom, s.live_at, s.live_accuracy_m)
        ) over walk)[2] as is_live,
        bool_or(
            s.geom is null or s.recorded_at = s.before_at
            -- Judging a jump needs the stored positions, which this role may not read.
            or core.is_leap(s.geom_before, coalesce(s.before_at, s.live_at), s.geom, s.recorded_at)
        ) over walk as is_unusual
    from steps as s
    window walk as (partition by s.journey_id)
) as w
where w.is_unusual is not true
$$;

comment on function core.judge_calls(uuid[], json, tstzmultirange) is
'Returns the points of many api.record_points calls, in the order of journey and time. It omits all points of a '
'journey that needs special handling (see core.record_points_together) or has a point outside p_times. is_late marks '
'a point that is no newer than the live position, widens_journey one on a new day or in a new cell, and is_live the '
'one to show to watchers. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.judge_calls(uuid[], json, tstzmultirange) to saferoute_ingest;
