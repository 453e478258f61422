create or replace function core.record_alert_points(p_user_id uuid, p_points json) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_received constant integer := core.count_points(p_points);
    v_device_id constant uuid := core.calling_device(p_user_id);
begin
    -- Like the position of an SOS, a single one without a time is taken to be where she is now.
    if v_received = 1 and json_typeof(p_points -> 0) = 'object' and p_points -> 0 ->> 'recorded_at' is null then
        select json_build_array(json_build_object(
            'recorded_at', now(), 'lon', p.point -> 'lon', 'lat', p.point -> 'lat',
            'accuracy_m', p.point -> 'accuracy_m', 'battery_pct', p.point -> 'battery_pct'
        )) into p_points
        from json_array_elements(p_points) as p (point);
    end if;
    p_points := core.retimed_points(p_user_id, v_device_id, v_device_id, p_points, now(), null);
    perform core.locate_alerts(p_user_id, p_points);
    perform core.add_alert_positions(p_user_id, p_points);
    return json_build_object('received', v_received, 'discarded', array(
        select json_build_object('index', p.nth - 1, 'reason', p.reason)
        from core.judge_alert_points(p_points) as p
        where p.reason is not null
        order by p.nth
    ));
end
$$;

comment on function core.record_alert_points(uuid, json) is
'Adds positions to a walker''s open alerts, and reports those that cannot be used. The result depends only on the '
'points, so that it does not reveal a hidden alert.';
grant execute on function core.record_alert_points(uuid, json) to saferoute_api;
