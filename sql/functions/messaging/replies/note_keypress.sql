create or replace function tasks.note_keypress(p_delivery_id uuid, p_digits text) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
    v_call core.outbound_messages;
    v_question core.questions;
    v_event text;
    v_answer jsonb;
begin
    select d.* into v_delivery
    from core.alert_deliveries as d
    where d.delivery_id = p_delivery_id and d.channel = 'voice'
        and core.has_consent(d.alert_id, d.contact_id, null, d.address);
    if found then
        return core.reply_answer(core.answer_key(v_delivery, p_digits), array[p_delivery_id], 'voice');
    end if;

    select m.* into v_call from core.outbound_messages as m where m.message_id = p_delivery_id and m.channel = 'voice';
    perform core.lock_walker(v_call.user_id) where found;
    -- The question of a warning is recorded just before its messages.
    select q.* into v_question from core.questions as q
    where q.address = v_call.address and q.user_id = v_call.user_id and q.kind in ('ok', 'home')
        and q.begins_at <= v_call.created_at and q.ends_at > clock_timestamp()
    order by q.begins_at desc
    limit 1;
    if not found then
        return json_build_object('result', 'unknown');
    end if;

    select a.event into v_event from core.answers as a where a.kind = 'ok' and a.meaning = 'key_' || p_digits;
    if v_event is null then
        v_answer := '{"result": "not_understood", "template": "reply_press_one"}';
    elsif v_event = 'check_in' and exists (
        -- A repeated callback must not answer a later warning.
        select from core.watches as w
        where w.journey_id = v_question.journey_id and w.checked_in_at > v_call.created_at
            and w.state not in ('alarm', 'ended')
    ) then
        v_answer := '{"result": "checked_in"}';
    else
        v_answer := core.answer_walker(v_question, v_event, null, null, null, null);
    end if;

    -- A call cannot carry a link.
    if v_answer ->> 'template' = 'reply_end_by_link' then
        perform core.notify_walker_urgently(
            v_call.user_id, 'code_needed',
            jsonb_build_object('link', v_answer -> 'link', 'event', '{"type": "watch"}'::jsonb), 'text'
        );
        v_answer := v_answer || '{"template": "reply_code_needed"}';
    elsif v_answer ? 'link' then
        v_answer := v_answer - '{link,template}'::text[];
    end if;
    return core.reply_answer(v_answer || jsonb_build_object('language', v_call.language), null, 'voice');
end
$$;

comment on function tasks.note_keypress(uuid, text) is
'Processes a key that was pressed during the voice call of this delivery or message, as core.answers says. The result '
'is not_understood for any other key, and unknown if there is no such call or its recipient is no longer an accepted '
'contact. The caller must have verified the callback''s signature.';
alter function tasks.note_keypress(uuid, text) owner to saferoute_tasks;
grant execute on function tasks.note_keypress(uuid, text) to authenticator;
