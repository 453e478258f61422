create or replace function core.is_swapped_in_walk(p_journey_id uuid, p_lon float8, p_lat float8) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Where longitude and latitude are alike, a wider margin would take a real, distant position for a swapped one.
    c_near_m constant float8 := 30000;
    v_journey core.journeys;
begin
    select j.* into v_journey from core.journeys as j where j.journey_id = p_journey_id;
    return (
        core.near_box(v_journey.origin, c_near_m) @> point(p_lat, p_lon)
        and not core.journey_reach(v_journey) @> point(p_lon, p_lat)
    ) is true;
end
$$;

comment on function core.is_swapped_in_walk(uuid, float8, float8) is
'Returns whether a position is beyond a journey''s reach (core.journey_reach), but would be near its start with '
'longitude and latitude swapped. Returns false if there is no such journey.';
grant execute on function core.is_swapped_in_walk(uuid, float8, float8) to saferoute_api, saferoute_tasks;
