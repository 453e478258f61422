create or replace function core.is_with_walker(
    p_tracker core.trackers,
    p_journey_id uuid,
    p_points json
) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_walk core.journeys;
    v_known record;
    v_left_at geometry;
    v_left_since timestamptz;
    v_building geometry;
    v_has_followed boolean;
    v_has_slow_source boolean := false;
    v_point record;
    v_is_near boolean;
    v_is_usual_place boolean;
    v_is_with_her boolean := true;
begin
    select j.* into v_walk from core.journeys as j where j.journey_id = p_journey_id;
    select k.*, min(k.received_at) over () as since into v_known
    from (
        select v_walk.origin as geom, v_walk.started_at as at, v_walk.started_at as received_at, null::real as accuracy_m
        union all
        select l.geom, l.recorded_at, l.recorded_at, l.accuracy_m from core.live_positions as l where l.journey_id = p_journey_id
        union all
        select a.geom, a.position_at, greatest(a.position_at, a.raised_at), a.accuracy_m from core.alerts as a
        where a.user_id = p_tracker.user_id and core.is_unsettled(a.ended_at, a.provisional_until) and a.cause = 'sos'
            and not exists (select from core.contradicted_alerts as c where c.alert_id = a.alert_id offset 0)
            -- She can see which positions her walk has taken, so a hidden alert must not decide that.
            and (p_journey_id is null or exists (select from core.shown_open_alerts as o where o.alert_id = a.alert_id))
    ) as k
    where core.is_place(st_x(k.geom), st_y(k.geom))
    order by k.received_at desc
    limit 1;
    select l.geom, l.noted_at into v_left_at, v_left_since from core.left_trackers as l where l.tracker_id = p_tracker.tracker_id and l.noted_at >= v_known.since;
    v_has_followed := (p_tracker.last_heard_at >= v_known.since and p_tracker.last_result <> 'elsewhere'
        and (p_journey_id is null or p_tracker.last_result = 'walk')) is true;
    -- Nothing contradicts a tracker that is itself the newest source.
    if v_known.geom is null or v_left_at is null and v_has_followed and p_tracker.last_heard_at > v_known.received_at then
        return true;
    end if;
    if p_journey_id is null then
        select j.* into v_walk from core.journeys as j
        where j.user_id = p_tracker.user_id and j.started_at > now() - interval '1 day'
        order by j.started_at desc limit 1;
    end if;
    if not v_has_followed then
        select st_transform(st_collect(w.door_m, w.building_m), 4326) into v_building from core.watches as w where w.journey_id = v_walk.journey_id;
        -- One position from the start would hide the next minutes of a phone whose clock is slow.
        v_has_slow_source := p_journey_id is not null and exists (
            select from core.journeys as j inner join core.live_positions as l using (journey_id)
            -- num_nonnulls rules out the index of all open walks, as in core.checked_sos_call.
            where j.user_id = p_tracker.user_id and num_nonnulls(j.ended_at) = 0 and l.recorded_at < j.started_at
                and now() - l.recorded_at between '1 minute' and '10 minutes'
                and j.started_at > now() - interval '10 minutes'
        );
    end if;
    for v_point in
        select st_point(p.lon, p.lat, 4326) as geom, p.recorded_at, 100 + coalesce(p.accuracy_m, 0) as reach_m
        from core.read_points(p_points) as p
        where core.is_place(p.lon, p.lat) and core.position_quality(p.accuracy_m) <> 'invalid' and p.recorded_at >= v_known.since - interval '10 minutes'
        order by p.recorded_at
    loop
        v_is_near := core.metres_apart(v_point.geom, v_known.geom) <= v_point.reach_m + coalesce(v_known.accuracy_m, 0);
        -- Devices are left where a walk begins or ends, and at saved places. One that has come along may reach those.
        v_is_usual_place := (
            not v_has_followed and (p_journey_id is not null or not v_is_near)
            and (core.metres_apart(v_point.geom, v_walk.destination) <= 100
                or core.metres_apart(v_point.geom, st_closestpoint(v_building, v_point.geom)) <= 80)
            and core.metres_apart(v_point.geom, v_walk.origin) > 100
            or v_has_slow_source and core.metres_apart(v_point.geom, v_walk.origin) <= 100
            or not v_is_near and (core.metres_apart(v_point.geom, v_walk.origin) <= 100 or not v_has_followed and exists (
                select from core.saved_places as s where s.user_id = p_tracker.user_id and core.metres_apart(v_point.geom, s.geom) <= 100
            ))
        ) is true;
        v_is_with_her := not v_is_usual_place and (
            -- Only a newer position shows that she is back. An older one may be the tracker's own.
            v_is_near and coalesce(v_known.at > v_left_since, true)
            or coalesce(core.metres_apart(v_point.geom, v_left_at) > v_point.reach_m, true)
            and not core.is_leap(v_known.geom, v_known.at, v_point.geom, v_point.recorded_at, case when v_left_at is null then 15 else 70 end)
        );
        exit when v_is_with_her;
        if v_left_at is null then
            v_left_at := v_point.geom;
            -- Lock as core.route_reports does, so that two batches never wait for each other.
            insert into core.left_trackers (tracker_id, user_id, geom, noted_at)
            select t.tracker_id, t.user_id, v_left_at, now() from core.trackers as t where t.tracker_id = p_tracker.tracker_id for no key update skip locked
            on conflict (tracker_id) do update set geom = excluded.geom, noted_at = excluded.noted_at;
        end if;
    end loop;
    return v_is_with_her;
end
$$;

comment on function core.is_with_walker(core.trackers, uuid, json) is
'Returns whether a tracker''s positions can be its owner''s, judged by the start of her walk, its newest position and her SOS. If not, it remembers where the tracker lies, and positions from there count only while she is near.';
grant execute on function core.is_with_walker(core.trackers, uuid, json) to saferoute_ingest;
