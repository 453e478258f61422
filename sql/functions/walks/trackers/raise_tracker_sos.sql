create or replace function core.raise_tracker_sos(
    p_digest bytea, p_sent_at timestamptz, p_pressed_at timestamptz, p_point json
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_tracker core.trackers;
    v_journey_id uuid;
    -- Derive the alert id from the key and the message's time, because tracker apps send no id. A repeated message then
    -- gets the same id. A new press may carry the time of the same old fix, and differ only in its battery level.
    v_alert_id uuid := md5(p_digest || timestamptz_send(p_sent_at) || convert_to(
        case when p_pressed_at is null then coalesce(p_point ->> 'battery_pct', '') else '' end, 'UTF8'
    ))::uuid;
    v_alert json;
begin
    select t.* into v_tracker from core.trackers as t where t.digest = p_digest;
    if not found then
        return null;
    end if;
    select j.journey_id into v_journey_id from core.tracked_journey(v_tracker.user_id) as j;
    loop
        v_alert := core.raise_alert(
            v_alert_id, v_tracker.user_id, v_journey_id, 'sos', (p_point ->> 'lon')::float8, (p_point ->> 'lat')::float8,
            null, null, false, p_pressed_at,
            p_position_at => (p_point ->> 'recorded_at')::timestamptz, p_accuracy_m => (p_point ->> 'accuracy_m')::real,
            p_device_id => v_tracker.tracker_id
        );
        -- If the alert with this id had already ended when the button was pressed, this is a new SOS, so derive a new
        -- id and try again. This can happen with an app that does not queue its messages (p_pressed_at is null). It
        -- waits 30 seconds for a GPS fix and then sends its last known position, so a new press can look exactly like
        -- an earlier one.
        exit when p_pressed_at is not null
            or not coalesce((v_alert ->> 'ended_at')::timestamptz < now() - interval '25 seconds', false);
        v_alert_id := md5(v_alert_id::text)::uuid;
    end loop;
    return v_alert;
end
$$;

comment on function core.raise_tracker_sos(bytea, timestamptz, timestamptz, json) is
'Raises an SOS for the owner of the tracker with this key digest, and returns the alert as raise_sos does. Returns null if the key is not valid. p_sent_at is the time in the message. p_pressed_at is the time of the press if the app queues its calls, and null if it sends them at once. p_point is a point as in record_points, or null. A repeated message does not raise a second alert.';
grant execute on function core.raise_tracker_sos(bytea, timestamptz, timestamptz, json) to saferoute_tasks;
