create or replace function core.last_position(p_user_id uuid, p_journey_id uuid) returns core.journey_points
language plpgsql stable parallel safe security invoker
as $$
declare
    v_journey core.journeys;
    v_point core.journey_points;
begin
    select j.* into v_journey
    from core.journeys as j
    where j.journey_id = p_journey_id and j.user_id = p_user_id and j.erasing_since is null;
    v_point := core.newest_point(v_journey);
    if v_point.geom is null and v_journey.started_at <= clock_timestamp()
        and core.is_place(st_x(v_journey.origin), st_y(v_journey.origin))
    then
        v_point.geom := v_journey.origin;
        v_point.recorded_at := v_journey.started_at;
    elsif v_point.recorded_at > clock_timestamp() then
        v_point.recorded_at := clock_timestamp();
    end if;
    return v_point;
end
$$;

comment on function core.last_position(uuid, uuid) is
'Returns a user''s last position on a journey. Implausible positions are skipped, and an accurate position may be preferred to a newer inaccurate one (see core.newest_point). If the journey has no positions yet, returns its starting point. Returns null if there is no such journey.';
grant execute on function core.last_position(uuid, uuid) to saferoute_api, saferoute_tasks;
