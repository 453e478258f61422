create or replace function core.journey_point(
    p_journey_id uuid, p_recorded_at timestamptz, p_cell text, p_user_id uuid, p_geom geometry, p_speed_mps real,
    p_accuracy_m real, p_battery_pct real
) returns core.journey_points
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_point core.journey_points;
begin
    v_point.journey_id := p_journey_id;
    v_point.recorded_at := p_recorded_at;
    v_point.cell := p_cell;
    v_point.user_id := p_user_id;
    v_point.geom := p_geom;
    v_point.speed_mps := p_speed_mps;
    v_point.accuracy_m := p_accuracy_m;
    v_point.battery_pct := p_battery_pct;
    return v_point;
end
$$;

comment on function core.journey_point(uuid, timestamptz, text, uuid, geometry, real, real, real) is
'Returns a position as a row of core.journey_points. A cast of row() would fail once a DBA has added a column to that '
'table.';
grant execute on function core.journey_point(uuid, timestamptz, text, uuid, geometry, real, real, real)
to saferoute_api, saferoute_ingest, saferoute_tasks;
