create or replace function core.end_alert(p_user_id uuid, p_alert_id uuid, p_code text, p_state text) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_told constant record := core.visible_alert_id(p_user_id, p_alert_id);
    v_summary json;
begin
    if v_told.contact_id is not null then
        perform core.fail('SR090', format('alert %s', p_alert_id));
    end if;
    if core.end_alerts(p_user_id, v_told.alert_id, p_code, p_state) is null then
        return core.refuse_code(p_user_id);
    end if;
    v_summary := core.alert_summary(v_told.alert_id, p_alert_id);
    return case when v_summary ->> 'state' in (p_state, 'lapsed') then v_summary else core.refuse('SR092') end;
end
$$;

comment on function core.end_alert(uuid, uuid, text, text) is
'Ends a walker''s own alert through core.end_alerts, and returns its summary. Raises SR090 if it is not theirs. Returns the error SR093 for a wrong code, and SR092 if somebody has already ended the alert in another way. These errors are not raised, so that the code is counted or takes effect.';
grant execute on function core.end_alert(uuid, uuid, text, text) to saferoute_api;
