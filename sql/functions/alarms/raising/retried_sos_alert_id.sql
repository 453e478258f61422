create or replace function core.retried_sos_alert_id(p_call core.alerts) returns uuid
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alias core.alert_aliases;
begin
    select n.* into v_alias from core.alert_aliases as n where n.alias_id = p_call.alert_id and n.user_id = p_call.user_id;
    return (
        select a.alert_id
        from core.shown_alerts as a
        where a.alert_id = coalesce(v_alias.alert_id, p_call.alert_id) and a.user_id = p_call.user_id
            and (p_call.pressed_at > a.ended_at and p_call.pressed_at is distinct from (
                case when v_alias.alert_id is null then a.pressed_at else v_alias.pressed_at end
            )) is not true
    );
end
$$;

comment on function core.retried_sos_alert_id(core.alerts) is
'Returns the id of the existing alert if this SOS call is a retry, or null if the call is new. A call with a known id counts as new if its button was pressed after that alert had ended. Otherwise an app that always sends the same id could never call for help a second time.';
grant execute on function core.retried_sos_alert_id(core.alerts) to saferoute_api, saferoute_tasks;
