create or replace function core.give_alerts_their_positions(p_period regclass) returns void
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert record;
begin
    for v_alert in select a.alert_id, a.journey_id from core.open_alerts_of_period(p_period) as a loop
        -- The walker is not locked, because her next SOS would wait until the day is dropped. If the alert ends
        -- meanwhile, the copy expires with its other positions.
        execute format(
            'insert into core.alert_positions (alert_id, recorded_at, user_id, geom, accuracy_m, battery_pct, received_at) '
            'select $1, recorded_at, user_id, geom, accuracy_m, battery_pct, recorded_at from %s where journey_id = $2 '
            'on conflict do nothing', p_period
        ) using v_alert.alert_id, v_alert.journey_id;
    end loop;
end
$$;

comment on function core.give_alerts_their_positions(regclass) is
'Copies the positions of walks with an open alert from a day that is about to be dropped to core.alert_positions. Keeping the day instead would keep everybody''s positions, and would show the walker that a hidden alert is open.';
