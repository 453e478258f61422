create or replace function core.alert_summary(p_alert core.alerts, p_asked_id uuid default null) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select json_build_object(
            'alert_id', coalesce(p_asked_id, p_alert.alert_id),
            'joined_alert_id', case when p_asked_id <> p_alert.alert_id then p_alert.alert_id end,
            'cause', p_alert.cause,
            'journey_id', p_alert.journey_id,
            'state', coalesce(p_alert.shown_state, p_alert.state),
            'told', (e.content ->> 'contacts')::integer,
            'raised_at', core.called_at(p_alert),
            'received_at', p_alert.raised_at,
            'told_from', (e.content ->> 'told_from')::timestamptz,
            'acknowledged_at', case
                when p_alert.shown_ended_at is null or p_alert.acknowledged_at < p_alert.shown_ended_at
                    then p_alert.acknowledged_at
            end,
            'ended_at', coalesce(p_alert.shown_ended_at, p_alert.ended_at),
            'lon', st_x(p_alert.geom),
            'lat', st_y(p_alert.geom),
            'accuracy_m', p_alert.accuracy_m,
            'position_at', p_alert.position_at,
            'time_zone', (core.place_at(p_alert.geom)).time_zone,
            'position_from', e.content -> 'position_from',
            'message', p_alert.message,
            'silent', p_alert.is_silent,
            'drill', p_alert.is_drill,
            'left_out', e.content -> 'left_out'
        )
        from core.alert_events as e
        where e.alert_id = p_alert.alert_id and e.event in ('raised', 'joined')
        order by e.number desc
        limit 1
    );
end
$$;

comment on function core.alert_summary(core.alerts, uuid) is
'Returns an alert as the walker sees it. An alert that was cancelled under duress appears as cancelled. The fields "told" (the number of contacts alerted) and "left_out" (the arguments that were ignored) describe its newest SOS call. p_asked_id may be the id of a later SOS call that was merged into this alert. In that case alert_id is p_asked_id, and joined_alert_id is the alert''s own id.';
revoke all on function core.alert_summary(core.alerts, uuid) from public;
grant execute on function core.alert_summary(core.alerts, uuid) to saferoute_api, saferoute_tasks;
