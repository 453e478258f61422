create or replace function core.newest_point(p_journey core.journeys) returns core.journey_points
language plpgsql stable parallel safe security invoker
as $$
declare
    v_points core.journey_points [];
begin
    -- Many walks have no positions, and core.recent_points plans its query on every call.
    if p_journey.points_until is null then
        return null;
    end if;
    v_points := core.recent_points(p_journey, clock_timestamp() + core.clock_tolerance(), false);
    -- If any of the latest positions is inaccurate, also read the usable positions before them. core.shown_points needs
    -- those for comparison, however many inaccurate positions have arrived since.
    if exists (select from unnest(v_points) as p where core.position_quality(p.accuracy_m) <> 'good') then
        v_points := core.recent_points(p_journey, v_points[1].recorded_at - interval '1 microsecond', true) || v_points;
    end if;
    return core.last_shown_point(v_points);
end
$$;

comment on function core.newest_point(core.journeys) is
'Returns the position to show for a walker: the last one that core.shown_points accepts, or null if there is none.';
grant execute on function core.newest_point(core.journeys) to saferoute_api, saferoute_live, saferoute_tasks;
