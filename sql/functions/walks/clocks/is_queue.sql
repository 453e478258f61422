create or replace function core.is_queue(
    p_user_id uuid, p_clock core.phone_clocks, p_at timestamptz, p_geom geometry, p_accuracy_m real, p_now timestamptz
) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- This allows for the seconds between two devices' positions. It does not grow with time, because a queue that
    -- begins to leave some minutes after the SOS would then be within reach.
    c_near_m constant float8 := 150;
    -- A clock that is already corrected gets the benefit of the doubt, even in a car.
    c_car_mps constant float8 := 30;
    v_looks_new constant boolean := core.is_punctual(p_at, p_now);
    v_known record;
    v_apart_m float8;
begin
    -- Most late uploads come without an alert, and this test costs less than the search below.
    if not exists (
        select from core.alerts as a where a.user_id = p_user_id and core.is_unsettled(a.ended_at, a.provisional_until)
    ) then
        return false;
    end if;
    select k.* into v_known
    from core.alerts as a
    left join lateral (
        -- The extra second covers an upload that overlapped the transaction of the SOS.
        select a.geom, a.position_at as at, a.accuracy_m, greatest(a.position_at, a.raised_at) + '1 second' as heard_at
        -- An older position was not measured for this call, and says little about where she is.
        where a.cause = 'sos' and a.position_at >= least(a.pressed_at, a.raised_at) - core.clock_tolerance()
        union all
        (
            select p.geom, p.recorded_at, p.accuracy_m, greatest(p.recorded_at, p.received_at)
            from core.alert_positions as p
            where p.alert_id = a.alert_id
            order by p.recorded_at desc
            limit 1
        )
    ) as k on (k.at > p_at or core.is_punctual(k.at, k.heard_at)) and k.heard_at > p_now - interval '1 hour'
    where a.user_id = p_user_id and core.is_unsettled(a.ended_at, a.provisional_until)
    order by k.at desc nulls last
    limit 1;
    -- Compare each known position only once. Later, a queue comes near to it, and a slow phone moves away from it.
    if v_known.at is null or v_known.heard_at <= p_clock.heard_at then
        return p_clock.is_proven is true and not v_looks_new;
    end if;
    v_apart_m := core.metres_apart(v_known.geom, p_geom) - coalesce(v_known.accuracy_m, 0) - coalesce(p_accuracy_m, 0);
    if v_looks_new then
        return v_apart_m > greatest(c_near_m, c_car_mps * abs(extract(epoch from p_at - v_known.at)));
    end if;
    return p_at >= v_known.at or v_apart_m > c_near_m;
end
$$;

comment on function core.is_queue(uuid, core.phone_clocks, timestamptz, geometry, real, timestamptz) is
'Returns whether an alert shows that a late position comes from a queue and not from a slow clock. That is so if it '
'is far from the newest better-dated position, or follows that position as it stands. p_at includes the known '
'correction. The result is null if it depends on p_geom, and that is null.';
grant execute on function core.is_queue(uuid, core.phone_clocks, timestamptz, geometry, real, timestamptz)
to saferoute_api, saferoute_ingest;
