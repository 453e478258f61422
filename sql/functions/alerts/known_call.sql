create or replace function core.known_call(p_call core.alerts) returns core.alerts
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alias core.alert_aliases;
    v_alert core.alerts;
begin
    select n.* into v_alias from core.alert_aliases as n where n.alias_id = p_call.alert_id and n.user_id = p_call.user_id;
    select a.* into v_alert
    from core.alerts as a
    where a.alert_id = coalesce(v_alias.alert_id, p_call.alert_id) and a.user_id = p_call.user_id;
    -- If the button was pressed after the alert ended, treat the call as new although its id is known. An app that
    -- always sends the same id could otherwise never call for help a second time.
    if p_call.pressed_at > v_alert.shown_ended_at and p_call.pressed_at is distinct from (
        case when v_alias.alert_id is null then v_alert.pressed_at else v_alias.pressed_at end
    ) then
        return null;
    end if;
    return v_alert;
end
$$;
comment on function core.known_call(core.alerts) is
'Returns the existing alert if this SOS call is a retry, or null if the call is new. A call with a known id counts as new if its button was pressed after that alert had ended.';
revoke all on function core.known_call(core.alerts) from public;
grant execute on function core.known_call(core.alerts) to saferoute_api, saferoute_tasks;
