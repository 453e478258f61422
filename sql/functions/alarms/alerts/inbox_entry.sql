create or replace function core.inbox_entry(
    p_alert core.alerts, p_user_id uuid, p_event text, p_content jsonb
) returns core.inbox_entries
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_entry core.inbox_entries;
begin
    v_entry.user_id := p_user_id;
    v_entry.alert_id := p_alert.alert_id;
    v_entry.walker_id := p_alert.user_id;
    v_entry.event := p_event;
    v_entry.told_at := clock_timestamp();
    v_entry.message := jsonb_strip_nulls(jsonb_build_object(
        'type', 'alert',
        'alert_id', p_alert.alert_id,
        'event', p_event,
        'drill', p_alert.is_drill,
        'at', v_entry.told_at,
        'cause', p_alert.cause,
        'raised_at', core.called_at(p_alert),
        'received_at', p_alert.raised_at,
        'lon', st_x(p_alert.geom),
        'lat', st_y(p_alert.geom),
        'accuracy_m', p_alert.accuracy_m,
        'journey_id', case when p_event not in ('cancelled', 'resolved', 'lapsed') then p_alert.journey_id end,
        'position_at', p_alert.position_at,
        'time_zone', coalesce((core.place_at(p_alert.geom)).time_zone, p_alert.time_zone),
        'message', p_alert.message
    )) || p_content;
    return v_entry;
end
$$;

comment on function core.inbox_entry(core.alerts, uuid, text, jsonb) is
'Builds an inbox entry about an alert, with its position, its cause and the fields of p_content. Pass the entry to core.add_inbox_entries, which numbers and stores it.';
grant execute on function core.inbox_entry(core.alerts, uuid, text, jsonb) to saferoute_api, saferoute_tasks;
