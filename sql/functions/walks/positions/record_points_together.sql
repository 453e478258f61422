create or replace function core.record_points_together(p_user_ids uuid[], p_calls json) returns text[]
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
-- For a small group a custom plan looks cheaper, so PostgreSQL would otherwise plan the queries on every call.
set plan_cache_mode = 'force_generic_plan'
-- The plans are kept, so they must use the indexes even if they are made while few people walk.
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    v_user_ids uuid [];
    v_calls json := p_calls;
    v_is_read boolean := false;
    v_times tstzmultirange := multirange(tstzrange(lower(core.accepted_times(now())), now() + core.clock_tolerance(), '[]'));
    v_found_times tstzmultirange;
    v_may_repeat boolean := false;
    v_answers text [];
    v_judged record;
begin
    if not has_function_privilege('authenticated', 'api.record_points(uuid, json)', 'execute') then
        return array_fill(null::text, array[cardinality(p_user_ids)]);
    end if;
    -- As in core.call, a DBA's default must not let the commit return before it is on disk.
    perform set_config('synchronous_commit', 'local', true) where current_setting('synchronous_commit') = 'off';
    -- Limit lock waits, so that a lock on one user's rows cannot delay all the calls. After a timeout, the API retries
    -- each call separately through api.record_points.
    perform set_config('lock_timeout', '500ms', true);
    -- Take each user's upload lock, which blocks an erasure, before reading the journeys. Do not wait for it: skip
    -- users who are being erased.
    select array_agg(case when pg_try_advisory_xact_lock_shared(core.uploads_key(u.user_id)) then u.user_id end order by u.nth)
    into v_user_ids
    from unnest(p_user_ids) with ordinality as u (user_id, nth);
    -- Nearly every group is stored on the first attempt. After an error, retry without the calls that caused it.
    loop
        begin
            v_judged := core.judge_calls(v_user_ids, v_calls, v_times);
            v_may_repeat := v_may_repeat or v_judged.has_late is true;
            v_answers := core.store_calls(cardinality(p_user_ids), v_judged.points, v_may_repeat);
            exit;
        exception
            -- A point was sent again that is newer than the live position, for example because it is inaccurate.
            when unique_violation then
                if v_may_repeat then
                    raise;
                end if;
                v_may_repeat := true;
            -- A point has no partition, so retry with the time ranges of the existing partitions.
            when check_violation then
                v_found_times := v_times * core.period_times('core.journey_points');
                if v_times = v_found_times then
                    raise;
                end if;
                v_times := v_found_times;
            when data_exception then
                if v_is_read then
                    raise;
                end if;
                v_calls := core.readable_calls(p_calls);
                v_is_read := true;
        end;
    end loop;
    -- Update the journeys in id order, or two concurrent runs of this function could deadlock.
    if v_judged.widening is not null then
        perform core.widen_journey(p.journey_id, min(p.recorded_at), max(p.recorded_at), array_agg(distinct p.cell))
        from unnest(v_judged.widening) as p
        group by p.journey_id
        order by p.journey_id;
    end if;
    perform core.publish_positions(v_judged.newest);
    if v_judged.urgent_ids is not null then
        perform core.note_urgent_walks(v_judged.urgent_ids);
    end if;
    if v_judged.doubted is not null then
        perform core.follow_clock(p.user_id, p.journey_id, p.recorded_at, now(), null, null, p.geom, p.accuracy_m)
        from unnest(v_judged.doubted) as p;
    end if;
    return v_answers;
end
$$;

comment on function core.record_points_together(uuid[], json) is
'Runs many small api.record_points calls in one transaction. p_calls is an array of their JSON bodies, and p_user_ids gives the caller of each. Returns each call''s response as JSON text. If a call has no new point or needs special handling, its response is null and none of its points is stored; the API then runs it through api.record_points. Special handling is needed for another user''s journey, a walker with an open alert, a point to quarantine, two points with the same time, an implausible jump, a clock that must be corrected and input that cannot be parsed. An unusual point also affects the other calls for its journey. The new live positions are appended to the setting response.publications, as core.publish does. The function is SECURITY DEFINER because row security can check only one user at a time. That is safe for three reasons. Its owner, saferoute_ingest, may only add points, extend a journey''s recorded days and cells, update live positions and note phones'' clocks. Only the API may call it, and the API can act as any user anyway. And each call can reach only a journey of its own user.';
alter function core.record_points_together(uuid[], json) owner to saferoute_ingest;
grant execute on function core.record_points_together(uuid[], json) to authenticator;
