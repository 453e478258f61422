create or replace function core.sweep_journeys(p_now timestamptz, p_limit integer) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set max_parallel_workers_per_gather = '0'
set jit = off
as $$
declare
    v_now timestamptz := coalesce(p_now, clock_timestamp());
    -- Compute the time bounds in variables. Written inside the query, the interval arithmetic would prevent partition
    -- pruning at planning time, because it is not immutable. Planning for all partitions took about a second in a large
    -- city.
    v_since constant timestamptz := v_now - interval '1 day';
    v_until constant timestamptz := v_now + core.clock_tolerance();
    -- Skip the walkers that somebody else has locked. A concurrent run, or the next one, checks their watches. OFFSET 0
    -- keeps the sort before the locking, so that no more than p_limit locks are taken.
    v_journey_ids constant uuid [] := array(
        select d.journey_id
        from (select w.journey_id, w.user_id from core.watches as w where w.next_look_at <= v_now order by w.next_look_at offset 0) as d
        where core.lock_walker(d.user_id, 'try')
        limit p_limit
    );
    v_due record;
    v_watch core.watches;
    v_stepped record;
    v_looked integer := 0;
    v_events integer := 0;
    v_has_backlog boolean := false;
    v_quiet uuid [] := '{}';
    v_quiet_until timestamptz [] := '{}';
    v_warnings core.inbox_entries [] := '{}';
begin
    for v_due in
        with due as materialized (
            select w as watch
            from core.watches as w
            where w.journey_id = any(v_journey_ids) and w.next_look_at <= v_now
            order by w.next_look_at
            for no key update skip locked
        )

        select
            d.watch,
            (select array_agg(g order by g.geofence_id) from core.geofences as g where g.journey_id = (d.watch).journey_id) as geofences,
            n.points
        from due as d
        left join lateral (
            select array_agg(f.point order by (f.point).recorded_at, (f.point).cell) as points
            from (
                select p as point
                from core.journeys as j
                cross join lateral unnest(j.cells) as c (cell)
                -- Join the walk's geohash cells one at a time, because run-time partition pruning works with a single
                -- value but not with an array. The daily partitions are already pruned at planning time, by the time
                -- bounds computed from v_now.
                inner join core.journey_points as p
                    on p.journey_id = j.journey_id and p.cell = c.cell collate "C"
                where j.journey_id = (d.watch).journey_id
                    and (d.watch).state <> 'planned'
                    and j.points_until > coalesce((d.watch).heard_at, '-infinity')
                    and p.recorded_at > coalesce((d.watch).heard_at, '-infinity')
                    and p.recorded_at > v_since
                    and p.recorded_at <= v_until
                order by p.recorded_at
                limit 1000
            ) as f
        ) as n on true
    loop
        v_watch := v_due.watch;
        v_looked := v_looked + 1;
        if v_due.points is not null then
            v_watch := core.see_points(v_watch, v_due.geofences, v_due.points, v_now);
        end if;
        if cardinality(v_due.points) = 1000 then
            -- More positions are waiting. Read them at once, and do not judge the walk by the older ones.
            v_quiet := v_quiet || v_watch.journey_id;
            v_quiet_until := v_quiet_until || v_now;
            v_has_backlog := true;
        elsif v_watch.state <> 'ended' then
            v_stepped := core.step_watch(v_watch, v_now);
            v_watch := v_stepped.watch;
            if v_stepped.warning is not null then
                v_warnings := v_warnings || core.walker_warning(v_watch, v_stepped.warning, v_now);
            end if;
            if v_due.points is null or v_watch.last_seq <> (v_due.watch).last_seq or v_watch.is_alarm_due then
                v_quiet := v_quiet || v_watch.journey_id;
                v_quiet_until := v_quiet_until || core.next_look(v_watch, v_now);
            end if;
        end if;
        v_events := v_events + (v_watch.last_seq <> (v_due.watch).last_seq)::integer;
    end loop;
    update core.watches as w set next_look_at = q.until
    from unnest(v_quiet, v_quiet_until) as q (journey_id, until)
    where w.journey_id = q.journey_id and w.state <> 'ended';
    -- Add the warnings to the walkers' inboxes last, because that locks the inboxes until the transaction ends.
    perform core.add_inbox_entries(v_warnings);
    return json_build_object('looked', v_looked, 'changed', v_events, 'is_more', cardinality(v_journey_ids) >= p_limit and v_looked > 0 or v_has_backlog);
end
$$;

comment on function core.sweep_journeys(timestamptz, integer) is
'Checks up to p_limit watched walks whose next check is due. It reads each walk''s new positions and advances its watch by at most one state transition. Concurrent calls share the work. Returns how many walks were checked, how many changed, and whether more may be due.';
revoke all on function core.sweep_journeys(timestamptz, integer) from public;
grant execute on function core.sweep_journeys(timestamptz, integer) to saferoute_tasks;
