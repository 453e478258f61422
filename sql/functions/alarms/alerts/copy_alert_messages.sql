create or replace function core.copy_alert_messages(p_from_id uuid, p_to_id uuid) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform core.append_alert_event(p_to_id, 'replied', null, jsonb_build_object('message', m -> 'text', 'pressed_at', m -> 'at'))
    from json_array_elements(core.alert_messages(p_from_id)) as m;
end
$$;

comment on function core.copy_alert_messages(uuid, uuid) is
'Adds the walker''s words from one alert to the page of another, for contacts who are sent only the other''s link.';
grant execute on function core.copy_alert_messages(uuid, uuid) to saferoute_api, saferoute_tasks;
