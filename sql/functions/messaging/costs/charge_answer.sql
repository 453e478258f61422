create or replace function core.charge_answer(p_number text, p_answer json) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_country text;
    v_parts integer;
    v_sender constant core.senders := (select s from core.sender_for(null, 'sms', p_number) as s);
begin
    -- An answer joins the provider's queue at once. In a crowd, our thanks would take a third of the sender's time.
    if p_answer::jsonb @> '{"result": "acknowledged", "drill": false}' and core.sender_free_at(v_sender) > clock_timestamp() then
        perform core.enqueue_message(
            null, 'sms', p_number, 'reply_acknowledged', p_answer ->> 'language', jsonb_build_object(
                'from_name', p_answer -> 'from_name', 'event', '{"type": "answer"}'::jsonb,
                'text', jsonb_build_object('subject', '', 'body', p_answer -> 'body'),
                'expires_at', clock_timestamp() + interval '5 minutes'
            ), 'warnings'
        );
        return null;
    elsif p_answer is not null then
        v_country := core.message_country(p_number);
        v_parts := core.message_parts(
            'sms', coalesce(p_answer ->> 'template', 'reply_' || (p_answer ->> 'result')), coalesce(p_answer ->> 'language', 'en'), p_answer::jsonb
        );
        insert into core.alert_charges (charge_id, channel, country, parts, cost)
        values (gen_random_uuid(), 'sms', v_country, v_parts, v_parts * core.message_price('sms', v_country));
        perform core.settle_slot(null, 'sms', v_sender.provider, v_parts);
    end if;
    return p_answer;
end
$$;
comment on function core.charge_answer(text, json) is
'Records the cost of the SMS that we send back when somebody replies to us by SMS. p_answer is the result of core.note_reply, and is returned unchanged. If the sender is busy, the thanks to a helper join the backlog instead, and the result is null.';
grant execute on function core.charge_answer(text, json) to saferoute_tasks;
