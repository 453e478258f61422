create or replace function core.report_nobody_reached(p_alert_id uuid) returns core.inbox_entries[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert constant core.alerts := (select a from core.alerts as a where a.alert_id = p_alert_id);
    v_entry core.inbox_entries;
begin
    if core.alert_stage(v_alert) <> 'active' or v_alert.is_drill or not core.has_reached_nobody(v_alert.user_id) then
        return '{}';
    elsif core.is_hiding(v_alert.user_id) or exists (
        select from core.alert_events as e where e.alert_id = p_alert_id and e.event = 'nobody_reached'
    ) then
        return '{}';
    end if;
    perform core.append_alert_event(p_alert_id, 'nobody_reached');
    v_entry := core.inbox_entry(v_alert, v_alert.user_id, 'nobody_reached', jsonb_build_object(
        'emergency_number', (core.local_facts(v_alert.geom, v_alert.time_zone)).emergency_number
    ));
    perform core.notify_walker_urgently(v_alert.user_id, 'nobody_reached', jsonb_build_object(
        'event', v_entry.message - '{lon,lat,accuracy_m,position_at,journey_id,message}'::text[],
        'expires_at', clock_timestamp() + interval '1 hour'
    ), 'first');
    return array[v_entry];
end
$$;

comment on function core.report_nobody_reached(uuid) is
'Tells a walker, once for each alert, that it has reached nobody, unless her phone must stay silent. Returns the '
'entry to pass to core.add_inbox_entries.';
grant execute on function core.report_nobody_reached(uuid) to saferoute_tasks;
