create or replace function tasks.note_keypress(p_delivery_id uuid, p_digits text) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
    v_warning record;
    v_answer jsonb;
begin
    select d.* into v_delivery
    from core.alert_deliveries as d
    where d.delivery_id = p_delivery_id and d.channel = 'voice' and core.has_consent(d.alert_id, d.contact_id, null, d.address);
    if found then
        return core.reply_answer(jsonb_build_object('result', case
            when p_digits is distinct from '1' then 'not_understood'
            else core.acknowledge_message(v_delivery)
        end), array[p_delivery_id]);
    end if;
    -- The link of a warning is made just before its messages.
    select l as link, m.language, w.checked_in_at > m.created_at as is_answered into v_warning
    from core.outbound_messages as m
    inner join core.check_in_links as l on m.user_id = l.user_id and l.made_at <= m.created_at
    left join core.watches as w on l.journey_id = w.journey_id and w.state not in ('alarm', 'ended')
    where m.message_id = p_delivery_id and m.channel = 'voice' and l.expires_at > clock_timestamp()
    order by l.made_at desc
    limit 1;
    if not found then
        return json_build_object('result', 'unknown');
    end if;
    if p_digits = '2' then
        perform core.lock_walker((v_warning.link).user_id);
        v_answer := core.answer_walker(v_warning.link, null, 'home', null);
        if v_answer ? 'link' then
            perform core.notify_walker_urgently((v_warning.link).user_id, 'code_needed', jsonb_build_object('link', v_answer -> 'link', 'event', '{"type": "watch"}'::jsonb), 'text');
            v_answer := v_answer || '{"template": "reply_code_needed"}';
        end if;
    end if;
    return core.reply_answer(jsonb_build_object('language', v_warning.language) || case
        when p_digits = '2' then v_answer
        when p_digits = '1' and v_warning.is_answered then '{"result": "checked_in"}'
        when p_digits = '1' then jsonb_build_object('result', core.answer_warning(v_warning.link))
        else '{"result": "not_understood", "template": "reply_press_one"}'
    end, null);
end
$$;

comment on function tasks.note_keypress(uuid, text) is
'Processes a key that was pressed during the voice call of this delivery or message. Key 1 acknowledges the alert, or checks in a walker who was called as the last warning. With key 2 she says that she is home. The result is not_understood for any other key, and unknown if there is no such call or its recipient is no longer an accepted contact. The caller must have verified the callback''s signature.';
alter function tasks.note_keypress(uuid, text) owner to saferoute_tasks;
grant execute on function tasks.note_keypress(uuid, text) to authenticator;
