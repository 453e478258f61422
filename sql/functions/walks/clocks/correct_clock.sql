create or replace function core.correct_clock(
    p_journey core.journeys, p_points json, p_now timestamptz, out points json, out ahead_by interval, out ahead_at timestamptz
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_since timestamptz;
begin
    -- Find the newest run of points that has no gap of over a minute, and shift that run as a whole. A longer gap ends
    -- the run, because the phone's clock may have jumped there.
    select
        max(t.recorded_at),
        max(t.recorded_at) filter (where t.is_after_gap and coalesce(t.before <= p_now + core.clock_tolerance(), true))
    into ahead_at, v_since
    from (
        select
            p.recorded_at,
            lag(p.recorded_at) over earlier as before,
            coalesce(p.recorded_at - lag(p.recorded_at) over earlier > interval '1 minute', true) as is_after_gap
        from core.read_points(p_points) as p
        where p.recorded_at <@ core.accepted_times(p_now)
        window earlier as (order by p.recorded_at)
    ) as t;
    -- Reuse the journey's previous correction if the phone's clock is still ahead by about that much. A repeated batch
    -- then gets the same timestamps and is recognised as a duplicate, and the intervals between points are preserved.
    ahead_by := case
        when ahead_at = p_journey.clock_ahead_at
            or core.continues_track(p_journey, v_since - p_journey.clock_ahead_by, ahead_at - p_journey.clock_ahead_by, p_now)
            then p_journey.clock_ahead_by
        when coalesce(ahead_at <= p_now + core.clock_tolerance(), true) then '0'
        when ahead_at - p_journey.clock_ahead_by between p_now - core.clock_tolerance() and p_now + core.clock_tolerance()
            -- A batch that continues the previous one was only delayed. Moving each such batch to now would interleave them.
            or v_since - p_journey.clock_ahead_at between '0' and '1 minute' and ahead_at - p_journey.clock_ahead_by <= p_now
            then p_journey.clock_ahead_by
        else date_trunc('second', ahead_at - p_now) + interval '1 second'
    end;
    points := core.moved_points(p_points, p_points, tstzrange(v_since, ahead_at, '[]'), -ahead_by);
end
$$;

comment on function core.correct_clock(core.journeys, json, timestamptz) is
'Corrects a batch of points from a phone whose clock is fast, by moving future timestamps back to the batch''s arrival time. The batch must be parseable. Returns the corrected batch, the size of the correction, which may be zero, and the newest timestamp as it was sent. Without the correction, a position from the future would count as the newest and hide all later positions until that time arrived. A clock that is behind, or too far ahead for core.accepted_times, cannot be told from one batch, and is left to core.follow_clock.';
grant execute on function core.correct_clock(core.journeys, json, timestamptz) to saferoute_api;
