create or replace function core.answer_key(p_delivery core.alert_deliveries, p_digit text) returns jsonb
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert constant core.alerts := core.lock_alert(p_delivery.alert_id);
    v_question core.questions;
    v_event text;
begin
    select q.* into v_question from core.questions as q where q.delivery_id = p_delivery.delivery_id;
    select a.event into v_event from core.answers as a where a.kind = v_question.kind and a.meaning = 'key_' || p_digit;

    -- Old buttons stay in a chat. "It is over" or "it is a drill" would be taken for news about the open alarm.
    if v_question.kind is null or (v_alert.ended_at is not null or v_alert.is_drill) and exists (
        select from core.alerts as a
        inner join core.alert_deliveries as d on a.alert_id = d.alert_id
        where a.user_id = v_alert.user_id and a.ended_at is null and not a.is_drill
            and d.contact_id = p_delivery.contact_id and d.address = p_delivery.address
            and (a.is_duress or d.attempts > 0)
    ) then
        return '{"result": "outdated"}';
    end if;

    -- A repeated callback, or a message from before the duress code, says nothing about the alert as it is now.
    if v_event = 'acknowledge' and (
        v_question.answered_at is not null or p_delivery.kind not in (core.alert_kind(v_alert), 'updated', 'reminder')
    ) then
        return jsonb_build_object('result', case
            when core.has_acknowledged(v_alert, p_delivery.contact_id) then 'acknowledged' else 'outdated'
        end);
    end if;
    return core.answer_contact(v_question, v_event, p_delivery.channel, null, null, null);
end
$$;

comment on function core.answer_key(core.alert_deliveries, text) is
'Acts on a contact''s key in a call, or on the button of a message, which is key 1. The result is outdated if the '
'contact must answer another message about the same walker instead.';
grant execute on function core.answer_key(core.alert_deliveries, text) to saferoute_tasks;
