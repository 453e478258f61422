create or replace function core.end_alert(
    p_user_id uuid, p_alert_id uuid, p_code text, p_state text, p_news integer, p_said_at timestamptz
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_told constant record := core.visible_alert_id(p_user_id, p_alert_id);
    v_summary json;
    v_alert core.alerts;
    v_event text;
    v_code text;
begin
    if v_told.contact_id is not null then
        perform core.fail('SR090', format('alert %s', p_alert_id));
    end if;
    p_said_at := core.our_time(p_user_id, core.calling_device(p_user_id), p_said_at);
    v_alert := core.lock_alert(v_told.alert_id);
    v_event := case
        when v_alert.ended_at is null or core.alert_stage(v_alert) = 'closed' and not v_alert.is_duress
            then core.uncovered_event(v_alert, p_alert_id, p_state, p_news, p_said_at)
    end;
    if v_event is not null then
        v_code := core.try_code(p_user_id, p_code);
        if v_code = 'wrong' then
            return core.refuse_code(p_user_id);
        elsif v_code = 'duress' and not v_alert.is_duress then
            perform core.raise_hidden_alert(p_user_id, null);
        end if;
        perform core.apply_alert_event(v_alert, v_event, 'walker');
        perform core.enqueue_task('alarm', 'escalate', '[]');
    elsif core.end_alerts(p_user_id, v_told.alert_id, p_code, p_state, p_said_at) is null then
        return core.refuse_code(p_user_id);
    elsif v_alert.ended_at is not null then
        perform ops.record_late_answer(v_alert, p_code, p_state)
        where core.uncovered_event(v_alert, p_alert_id, p_state, p_news, p_said_at) is null;
    end if;
    v_summary := core.alert_summary(v_told.alert_id, p_alert_id);
    perform core.note_overtaken() where v_event = 'outdated' and v_summary ->> 'ended_at' is null;
    return case when v_summary ->> 'ended_at' is null or v_summary ->> 'state' in (p_state, 'lapsed') then v_summary else core.refuse('SR092') end;
end
$$;

comment on function core.end_alert(uuid, uuid, text, text, integer, timestamptz) is
'Ends a walker''s own alert through core.end_alerts, and returns its summary. The alert stays open if her answer does not cover it (core.uncovered_event). Raises SR090 if it is not theirs. Returns the error SR093 for a wrong code, and SR092 if somebody has already ended the alert in another way. These errors are not raised, so that the code is counted or takes effect.';
grant execute on function core.end_alert(uuid, uuid, text, text, integer, timestamptz) to saferoute_api;
