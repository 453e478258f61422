create or replace function core.follow_clock(
    p_user_id uuid, p_source_id uuid, p_newest_at timestamptz, p_now timestamptz, p_queued tstzrange,
    p_device_id uuid default null, p_geom geometry default null, p_accuracy_m real default null
) returns interval
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- The network and the age of a fix vary by a few seconds. The lag of a queue changes by more, because a phone sends
    -- its queue faster than it has recorded it.
    v_jitter constant interval := '5 seconds';
    v_steady_uploads constant integer := 3;
    -- This interval has no days, whose length would depend on the caller's time zone.
    v_lag constant interval := make_interval(secs => floor(extract(epoch from p_now - p_newest_at)));
    v_clock core.phone_clocks;
    v_steady_for interval;
begin
    select c.* into v_clock from core.phone_clocks as c where c.source_id = p_source_id;
    if not found and p_source_id = p_device_id then
        v_clock := core.known_clock(p_user_id, p_device_id, p_now);
    elsif v_clock.device_id <> p_device_id then
        v_clock := null; -- Another phone has taken over the walk.
    end if;
    v_clock.correction := core.clock_correction(v_clock, p_newest_at, p_now);
    v_clock.is_proven := case
        when v_lag <= core.clock_tolerance() then false
        else core.is_queue(p_user_id, v_clock, p_newest_at + v_clock.correction, p_geom, p_accuracy_m, p_now)
    end;
    if v_clock.is_proven is null then
        return v_clock.correction; -- An upload without a usable position must not use up the comparison.
    elsif v_clock.is_proven and core.is_punctual(p_newest_at + v_clock.correction, p_now) then
        v_clock.correction := '0'; -- It was learnt from this queue.
    end if;
    -- Never wait for another upload of this phone, because two groups of uploads could deadlock.
    if not pg_try_advisory_xact_lock(hashtextextended('saferoute clock of ' || p_source_id, 0)) then
        return v_clock.correction;
    end if;
    if core.is_punctual(p_newest_at, p_now) then
        delete from core.phone_clocks as c where c.source_id = p_source_id;
        return '0';
    end if;

    if v_clock.correction <> '0' and not core.is_clock_in_doubt(p_newest_at + v_clock.correction, p_now, p_queued) then
        v_clock.uploads := 0; -- The known correction explains this time.
    elsif not v_clock.is_proven and v_clock.uploads > 0 and v_lag - v_clock.lag between -v_jitter and v_jitter then
        v_clock.uploads := v_clock.uploads + 1;
        -- Over a slow link, a queue can leave at nearly its own pace. Any drift must therefore be watched for longer.
        v_steady_for := case
            when v_lag - v_clock.lag between '-1 second' and '1 second' then '20 seconds' else '1 minute'
        end;
        if v_clock.uploads >= v_steady_uploads and p_now - v_clock.steady_since >= v_steady_for then
            v_clock.correction := least(v_lag, v_clock.lag);
        end if;
    else
        v_clock.uploads := 1;
        v_clock.lag := v_lag;
        v_clock.steady_since := p_now;
    end if;

    insert into core.phone_clocks (
        source_id, user_id, correction, lag, steady_since, uploads, heard_at, device_id, newest_at, is_proven
    ) values (
        p_source_id, p_user_id, v_clock.correction, v_clock.lag, v_clock.steady_since, v_clock.uploads, p_now,
        p_device_id, p_newest_at + v_clock.correction, v_clock.is_proven
    )
    on conflict (source_id) do update set
        correction = excluded.correction, lag = excluded.lag, steady_since = excluded.steady_since,
        uploads = excluded.uploads, heard_at = excluded.heard_at, device_id = excluded.device_id,
        newest_at = excluded.newest_at, is_proven = excluded.is_proven;
    return v_clock.correction;
end
$$;

comment on function core.follow_clock(uuid, uuid, timestamptz, timestamptz, tstzrange, uuid, geometry, real) is
'Notes an upload of a phone whose clock is in doubt, and returns what must be added to its times. A lag between the '
'uploads'' newest times and their arrival that stays the same is the clock''s error, in either direction. A punctual '
'upload ends the doubt. During an alert, core.is_queue can overrule the lag by the newest position, p_geom. '
'p_queued is that of core.is_clock_in_doubt. p_device_id is null in a group of uploads.';
grant execute on function core.follow_clock(uuid, uuid, timestamptz, timestamptz, tstzrange, uuid, geometry, real)
to saferoute_api, saferoute_ingest;
