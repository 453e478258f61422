create or replace function core.route_reports(
    p_digests bytea[], p_formats text[], p_are_unreadable boolean[], p_points json,
    out user_ids uuid[], out are_new_formats boolean[], out calls json[]
)
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_followed json;
begin
    -- As in core.call, a DBA's default must not let the commit return before it is on disk.
    perform set_config('synchronous_commit', 'local', true) where current_setting('synchronous_commit') = 'off';
    with reports as materialized (
        select
            r.nth, r.format, t.tracker_id, t.user_id, p.newest_at,
            case when f.user_id is not null and s.is_hers then json_build_object('user_id', f.user_id, 'points', c.points, 'until', f.until) end as followed,
            coalesce(r.format <> coalesce(t.format, ''), false) as is_new_format,
            case when p.points is not null and s.is_hers then json_build_object('journey_id', j.journey_id, 'points', p.points) end as call,
            case
                when p.points is not null then case when s.is_hers then 'walk' else 'elsewhere' end
                when r.is_unreadable then 'unreadable'
                when p.newest_at is null then 'no_position'
                when f.user_id is not null and exists (select from core.shown_open_alerts as a where a.user_id = t.user_id offset 0) then 'alert'
                when j.journey_id is null then 'no_walk'
                else 'before_walk'
            end as result
        from rows from (
            unnest(p_digests), unnest(p_formats), unnest(p_are_unreadable), json_array_elements(p_points)
        ) with ordinality as r (digest, format, is_unreadable, points, nth)
        left join lateral (
            -- OFFSET 0 forces one index lookup per message. Without it, the planner could choose a hash join that reads
            -- all trackers.
            select i.tracker_id, i.user_id, i.format, i as tracker
            from core.trackers as i where i.digest = r.digest offset 0
        ) as t on true
        -- Find the owner's unsettled alert. A key that was removed during the alert still serves that alert.
        left join lateral (
            select o.*
            from (
                select t.user_id, 'infinity'::timestamptz as until
                union all
                select i.user_id, i.revoked_at from core.trackers as i where t.user_id is null and i.removed_digest = r.digest
            ) as o
            where exists (
                select from core.alerts as a
                where a.user_id = o.user_id and core.is_unsettled(a.ended_at, a.provisional_until)
                offset 0
            )
            limit 1
        ) as f on true
        left join lateral core.tracked_journey(t.user_id) as j on true
        cross join lateral (
            -- These conditions only spare a punctual tracker the call.
            select case
                when t.tracker_id is not null and (
                    not core.is_punctual((r.points -> -1 ->> 'recorded_at')::timestamptz, now())
                    or exists (select from core.phone_clocks as k where k.source_id = t.tracker_id offset 0)
                ) then core.retimed_points(
                    t.user_id, t.tracker_id, t.tracker_id, r.points, now(),
                    case when j.journey_id is not null then tstzrange(j.started_at, null) end
                )
                else r.points
            end as points
            offset 0
        ) as c
        cross join lateral (
            select
                -- Accept points from up to a minute before the walk began, because the phone's clock may be a little
                -- slow.
                json_agg(a.point) filter (where e.recorded_at >= j.started_at - interval '1 minute') as points,
                max(e.recorded_at) as newest_at
            from json_array_elements(c.points) as a (point), cast(a.point ->> 'recorded_at' as timestamptz) as e (recorded_at)
        ) as p
        cross join lateral (
            select t.user_id is null or p.points is null and f.user_id is null or core.is_with_walker(t.tracker, j.journey_id, c.points) as is_hers
            offset 0
        ) as s
    ),

    heard as (
        update core.trackers as t set
            last_heard_at = now(),
            last_position_at = greatest(t.last_position_at, case when r.newest_at is not null then least(r.newest_at, now()) end),
            last_result = r.result,
            format = coalesce(r.format, t.format)
        from reports as r
        -- Skip a locked tracker, which another batch is updating or the user is removing. Waiting for it could deadlock
        -- two batches.
        cross join lateral (
            select i.ctid from core.trackers as i where i.tracker_id = r.tracker_id for no key update skip locked
        ) as l
        where t.ctid = l.ctid
    )

    select array_agg(r.user_id order by r.nth), array_agg(r.is_new_format order by r.nth), array_agg(r.call order by r.nth),
        json_agg(r.followed order by r.user_id) filter (where r.followed is not null and r.newest_at is not null)
    into user_ids, are_new_formats, calls, v_followed
    from reports as r;
    if v_followed is not null then
        perform core.add_alert_positions(f.user_id, f.points, f.until) from json_to_recordset(v_followed) as f (user_id uuid, points json, until timestamptz);
        -- A repeated message may write nothing. Like a retry in core.call, it must wait for the standbys all the same.
        perform pg_logical_emit_message(true, 'saferoute', '');
    end if;
end
$$;

comment on function core.route_reports(bytea[], text[], boolean[], json) is
'Assigns the messages of tracker apps to journeys, corrects their times (core.retimed_points), and updates each tracker''s last-heard time. Each argument and each result has one element per message, and p_points is an array of arrays of points. The result user_ids has the owner of each key, or null if the key is not valid. are_new_formats says whether the tracker has just begun to use this message format. The result "calls" has the arguments for record_points (the open journey and the points recorded since its start), or null if there is nothing to store. An unsettled alert gets the points too (core.add_alert_positions). Neither gets those of a tracker that is not with her (core.is_with_walker). All other points are discarded, not quarantined.';
alter function core.route_reports(bytea[], text[], boolean[], json) owner to saferoute_ingest;
grant execute on function core.route_reports(bytea[], text[], boolean[], json) to authenticator;
