create or replace function core.may_skip_look(p_watch core.watches, p_look_at timestamptz) returns boolean
language plpgsql stable parallel safe security invoker
as $$
declare
    v_until constant timestamptz := p_look_at + interval '15 seconds';
    v_at_m geometry;
begin
    if p_watch.located_at = p_watch.heard_at
        -- A deviation needs positions that span 30 s, and an arrival a minute. A sweep may be 3 s late.
        and p_watch.heard_at + interval '27 seconds' > p_look_at
        -- Any level that is low for this watch must make the walk urgent.
        and not p_watch.is_battery_low and not core.is_urgent_point(p_watch.battery_pct, null)
        and (p_watch.battery_floor is null or core.is_urgent_point(p_watch.battery_floor, null))
        -- New positions move the other deadlines away, but they can bring these about.
        and (p_watch.still_after is null or p_watch.still_since + p_watch.still_after > v_until)
        and p_watch.excused_until is null
        and core.has_nothing_due(p_watch, v_until)
    then
        v_at_m := st_transform(p_watch.last_position, st_srid(p_watch.destination_m));
        return core.is_on_course(p_watch, v_at_m, null) is true;
    end if;
    return false;
end
$$;

comment on function core.may_skip_look(core.watches, timestamptz) is
'Returns true if the regular check at p_look_at could find no event but a new estimate of the arrival, whatever '
'positions come until then. That holds only for a watch without geofences, and while its walk is not urgent '
'(core.is_urgent_point). False is always safe.';
grant execute on function core.may_skip_look(core.watches, timestamptz) to saferoute_tasks;
