create or replace function core.offer_alert_position(
    p_alert core.alerts, p_recorded_at timestamptz, p_geom geometry, p_accuracy_m real, p_battery_pct real,
    p_received_at timestamptz
) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set lock_timeout = '20ms'
as $$
begin
    insert into core.alert_positions (alert_id, recorded_at, user_id, geom, accuracy_m, battery_pct, received_at)
    values (p_alert.alert_id, p_recorded_at, p_alert.user_id, p_geom, p_accuracy_m, p_battery_pct, p_received_at)
    on conflict do nothing;
exception when lock_not_available then
    return;
end
$$;

comment on function core.offer_alert_position(core.alerts, timestamptz, geometry, real, real, timestamptz) is
'Adds a position to an alert, unless the alert has it or an upload is storing it. That upload may be waiting for a '
'standby, and an SOS must not wait behind it.';
grant execute on function core.offer_alert_position(core.alerts, timestamptz, geometry, real, real, timestamptz)
to saferoute_api, saferoute_tasks;
