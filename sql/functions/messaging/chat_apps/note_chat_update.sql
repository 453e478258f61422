create or replace function tasks.note_chat_update(p_channel text, p_chat text, p_text text, p_delivery_id uuid) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
    v_language text;
    v_template text;
    v_reply core.reply;
    v_answered record;
begin
    if p_delivery_id is not null then
        select d.* into v_delivery from core.alert_deliveries as d
        where d.delivery_id = p_delivery_id and d.channel = p_channel and core.messenger_address(d) = p_chat
            and core.has_consent(d.alert_id, d.contact_id, null, d.address);
        return core.reply_answer(
            case when found then core.answer_key(v_delivery, '1') else '{"result": "unknown"}' end, array[p_delivery_id]
        );
    end if;
    -- A code works for one chat only, so that a copy of it cannot take the alerts away from the contact.
    update core.contact_messengers as m set address = p_chat
    where m.secret = substring(p_text from '^/start +(\S+)$') and m.channel = p_channel and coalesce(m.address, p_chat) = p_chat
    returning m.language, 'messenger_connected' into v_language, v_template;
    if not found then
        select min(m.language) into v_language from core.contact_messengers as m where m.channel = p_channel and m.address = p_chat;
        if p_text ~* '^\s*/?stop\s*$' then
            delete from core.contact_messengers as m where m.channel = p_channel and m.address = p_chat;
        elsif p_text !~ '^/' then
            v_reply := core.read_reply(p_channel, p_chat, p_text, null);
            perform core.lock_walker(m.user_id) from core.contact_messengers as m
            where m.channel = p_channel and m.address = p_chat
            order by m.user_id;
            v_answered := core.answer_text(p_channel, p_chat, v_reply, null);
            if v_answered.answer ->> 'result' <> 'unknown' then
                return core.reply_answer(v_answered.answer, v_answered.delivery_ids);
            end if;
        end if;
        v_template := case when v_language is null or p_text ~* '^\s*/?stop\s*$' then 'messenger_not_connected' else 'messenger_not_read' end;
    end if;
    return json_build_object('result', v_template, 'template', v_template, 'language', v_language);
end
$$;

comment on function tasks.note_chat_update(text, text, text, uuid) is
'Processes what a person did in a chat with our bot: a press on the button of the delivery p_delivery_id, or else a text. The text /start with a code connects the chat, and /stop disconnects it. Any other text is read like an SMS. Returns an answer like core.note_reply. The caller must have verified the callback''s signature.';
alter function tasks.note_chat_update(text, text, text, uuid) owner to saferoute_tasks;
grant execute on function tasks.note_chat_update(text, text, text, uuid) to authenticator;
