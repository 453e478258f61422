create or replace function core.sweep_journeys(p_now timestamptz, p_limit integer) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    c_most_points constant integer := 1000;
    v_now constant timestamptz := coalesce(p_now, clock_timestamp());
    v_claimed core.watches [];
    v_journey_ids uuid [];
    v_heard_at timestamptz [];
    v_is_more boolean;
    v_due record;
    v_watch core.watches;
    v_last_seq bigint;
    v_soon timestamptz;
    v_stepped record;
    v_has_event boolean;
    v_checked core.watches [] := '{}';
    v_warnings core.inbox_entries [] := '{}';
    v_arrived uuid [] := '{}';
    v_changed integer := 0;
    v_failed integer := 0;
begin
    perform core.restore_skipped_looks();
    select
        coalesce(array_agg(w), '{}'), array_agg(w.journey_id),
        -- The positions of a planned watch are not read yet.
        array_agg(case w.state when 'planned' then 'infinity' else w.heard_at end),
        count(*) filter (where not core.stays_due(w.failed_at, w.is_alarm_due)) >= greatest(p_limit, 1)
    into v_claimed, v_journey_ids, v_heard_at, v_is_more
    from core.claim_watches(v_now, p_limit) as w;
    -- A watch's row is wide, so it stays out of this query, each step of which would copy it.
    for v_due in
        select
            w.nth::integer, f.geofences, n.points,
            (select l.urgent_since is null from core.live_positions as l where l.journey_id = w.journey_id) as is_calm
        from unnest(v_journey_ids) with ordinality as w (journey_id, nth)
        left join core.unseen_points(v_journey_ids, v_heard_at, v_now, c_most_points) as n on w.journey_id = n.journey_id
        left join (
            select g.journey_id, array_agg(g order by g.geofence_id) as geofences from core.geofences as g
            where g.journey_id = any(v_journey_ids)
            group by g.journey_id
        ) as f on w.journey_id = f.journey_id
    loop
        v_watch := v_claimed[v_due.nth];
        v_last_seq := v_watch.last_seq;
        -- An arrival may have ended her other watches since they were read. The next sweep checks those that are left.
        continue when v_watch.user_id = any(v_arrived);
        -- Most checks write nothing in this block, so its subtransaction is cheap.
        begin
            -- An unchanged row is cheaper to pass on.
            if v_watch.failed_at is not null then
                v_watch.failed_at := null;
            end if;
            v_soon := core.next_regular_look(v_watch.next_look_at, v_now);
            -- If the checks have stood still, her answer could not reach us either. She gets a minute, but only once, so
            -- that slow workers cannot put the alarm off for ever. A caller who passes p_now skips time on purpose.
            if p_now is null and v_watch.next_look_at < v_now - interval '1 minute'
                and (core.watch_stage(v_watch) = 'at_door'
                    or v_watch.state = 'overdue' and coalesce(v_watch.answer_by <= v_watch.state_since + v_watch.grace, true)) then
                v_watch.answer_by := v_now + interval '1 minute';
            end if;
            if v_due.points is not null then
                v_watch := core.apply_points_to_watch(v_watch, v_due.geofences, v_due.points, v_now);
            end if;
            v_watch.skipped_look_at := null;
            if v_watch.state <> 'ended' and cardinality(v_due.points) = c_most_points then
                -- More positions are waiting. Read them at once, and do not judge the walk by the older ones.
                v_watch.next_look_at := v_now;
                v_is_more := true;
            elsif (v_due.is_calm and v_due.geofences is null) is true and core.may_skip_look(v_watch, v_soon) then
                v_watch.skipped_look_at := v_soon;
                v_watch.next_look_at := v_soon + interval '15 seconds';
            elsif core.has_nothing_due(v_watch, v_soon) then
                v_watch.next_look_at := v_soon;
            elsif v_watch.state <> 'ended' then
                v_stepped := core.step_watch(v_watch, v_now);
                v_watch := v_stepped.watch;
                v_watch.next_look_at := core.next_look(v_watch, v_now);
                if v_stepped.warning is not null then
                    v_warnings := v_warnings || core.walker_warning(v_watch, v_stepped.warning, v_now);
                end if;
            end if;
            -- Store an event at once, because the check of her next watch may read this one, or end it.
            v_has_event := v_watch.last_seq <> v_last_seq or v_watch.is_alarm_due;
            if v_has_event and v_watch.state <> 'ended' then
                perform core.store_watch(v_watch);
            end if;
        exception
            -- These classes of errors can come from one walk's data; SR000 is the class of core.fail. Other errors,
            -- such as a full disk or a cancelled statement, concern the whole sweep.
            when data_exception or integrity_constraint_violation or cardinality_violation or case_not_found or plpgsql_error
                or program_limit_exceeded or object_not_in_prerequisite_state or syntax_error_or_access_rule_violation
                or feature_not_supported or sql_routine_exception or internal_error or sqlstate 'SR000'
            then
                v_watch := v_claimed[v_due.nth];
                if v_watch.failed_at is null or v_watch.failed_at < date_trunc('minute', v_now) then
                    raise warning 'Could not check the watch of journey %, so it cannot raise an alarm. Will retry. %: %',
                        v_watch.journey_id, sqlstate, sqlerrm;
                end if;
                v_watch.failed_at := v_now;
                v_failed := v_failed + 1;
                v_has_event := false;
        end;
        if not v_has_event then
            -- The route is most of the row, and core.store_watches would only copy it around.
            v_watch.route := null;
            v_watch.route_m := null;
            v_checked := array_append(v_checked, v_watch);
        elsif v_watch.state = 'ended' and v_watch.reason not in ('given_up', 'alert_closed') then
            v_arrived := v_arrived || v_watch.user_id;
        end if;
        v_changed := v_changed + (v_watch.last_seq <> v_last_seq)::integer;
    end loop;
    perform core.store_watches(v_checked);
    if p_now is null and not v_is_more then
        -- A running watch is checked within 30 s, so a former primary with a fast clock planned a later check.
        update core.watches as w set next_look_at = v_now
        where w.journey_id = any(array(
            select i.journey_id from core.watches as i
            where i.next_look_at > v_now + interval '35 seconds' and i.state <> 'planned'
            for no key update skip locked
        ));
    end if;
    -- Add the warnings to the walkers' inboxes last, because that locks the inboxes until the transaction ends.
    perform core.add_inbox_entries(v_warnings);
    return json_build_object('looked', cardinality(v_claimed) - v_failed, 'changed', v_changed, 'failed', v_failed, 'is_more', v_is_more);
end
$$;

comment on function core.sweep_journeys(timestamptz, integer) is
'Checks up to p_limit watched walks whose next check is due. It reads each walk''s new positions and advances its watch by at most one state transition. Concurrent calls share the work. A check that raises an error is undone and logged once a minute, and its watch stays due. Returns how many walks were checked, how many changed, how many checks failed, and whether more may be due.';
grant execute on function core.sweep_journeys(timestamptz, integer) to saferoute_tasks;
