create or replace function core.live_point(p_points core.journey_points[]) returns core.journey_points
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_last constant core.journey_points := p_points[cardinality(p_points)];
    v_live core.live_positions;
begin
    select l.* into v_live from core.live_positions as l where l.journey_id = v_last.journey_id;
    -- If the newest position is accurate and the batch has no implausible jump, return that position directly. The
    -- general case below reads the stored positions, which takes several times as long as storing a position.
    if core.position_quality(v_last.accuracy_m) = 'good' and not core.has_leap(v_live.geom, v_live.recorded_at, p_points) then
        return v_last;
    end if;
    return core.newest_point(core.own_journey(v_last.user_id, v_last.journey_id));
end
$$;

comment on function core.live_point(core.journey_points[]) is
'Returns the position to show to watchers after p_points have been stored. p_points must be in time order. See core.newest_point for how the position is chosen.';
grant execute on function core.live_point(core.journey_points[]) to saferoute_api;
