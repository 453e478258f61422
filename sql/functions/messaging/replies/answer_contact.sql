create or replace function core.answer_contact(
    p_question core.questions, p_event text, p_means text, p_text text, p_at timestamptz, p_reading core.reading
) returns jsonb
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert constant core.alerts := core.lock_alert(p_question.alert_id);
    v_content constant jsonb := jsonb_build_object('contact_id', p_question.contact_id, 'means', p_means);
    -- A key without a meaning has no event.
    v_is_objection constant boolean := p_event is not distinct from 'not_safe'
        and (v_alert.ended_at is null or ops.may_reopen(v_alert, p_question.contact_id));
    v_result text;
    v_is_news boolean;
    v_is_shown boolean;
    v_answer jsonb;
begin
    if p_text is not null then
        -- Only a person can tell whether words that we do not know are bad news.
        v_is_news := v_is_objection or not core.is_good_news(p_reading.meaning) and p_reading.meaning <> 'reaction'
            and not (p_reading.is_courtesy or p_reading.is_refusal);
        if p_question.state = 'waiting'
            or v_is_news and p_question.kind = 'all_clear' and ops.may_reopen(v_alert, p_question.contact_id)
        then
            v_is_shown := core.add_alert_text(
                v_alert, p_question.contact_id, p_text, v_is_news, p_at,
                p_reopens => v_is_objection and v_alert.ended_at is not null
            );
        end if;
    end if;
    -- His words come first, so that the messages which quote them count as having told them.
    if v_is_objection then
        perform ops.resume_alert(v_alert.alert_id, p_question.contact_id, p_means, p_text is not null);
        v_result := 'resumed';
    end if;

    -- He may ring her next, whatever he has written.
    v_answer := jsonb_strip_nulls(jsonb_build_object('advice', case
        when p_question.state = 'waiting' or v_result is not null or v_is_shown
            or ops.may_reopen(v_alert, p_question.contact_id)
            then core.advice_sentence(ops.contact_advice(v_alert, p_question.contact_id), p_means, false)
    end));
    if v_result is not null then
        return v_answer || jsonb_build_object('result', v_result);
    elsif p_question.kind = 'all_clear' and (p_event in ('explain', 'not_safe') or v_is_shown) then
        return v_answer || jsonb_build_object('result', 'ended', 'template', case
            when v_is_shown then 'reply_shown_after_end'
            when p_reading.is_courtesy then 'reply_ended'
            when ops.may_reopen(v_alert, p_question.contact_id) then 'reply_may_reopen' else 'reply_ended_unheard'
        end);
    elsif p_question.state = 'closed' then
        return jsonb_build_object('language', p_question.language, 'result', case
            when p_question.kind = 'all_clear' then 'ended'
            when p_question.kind = 'no_all_clear' or p_event = 'doubt' then 'no_all_clear'
            else 'unknown'
        end);
    elsif p_text is not null then
        -- A key belongs to one message. A text covers what was sent, but an all-clear must not have crossed bad news.
        p_question.news := core.news_known_to(v_alert.alert_id, p_question.contact_id, case p_event
            when 'close' then coalesce(p_at, clock_timestamp()) - core.reply_delay() else p_at
        end);
    end if;

    case p_event
        when 'acknowledge' then
            v_result := core.acknowledge(v_alert.alert_id, p_question.contact_id, p_means, p_question.news);
        when 'ignore' then
            v_result := case when core.has_acknowledged(v_alert, p_question.contact_id) then 'acknowledged'
                else 'not_helping'
            end;
        when 'decline' then
            perform core.decline(v_alert, p_question.contact_id, p_means);
            v_result := 'declined';
        when 'close' then
            v_result := 'needs_link';
            if core.may_close_by_reply(v_alert, p_question.contact_id, p_question.news) then
                perform core.apply_alert_event(v_alert, 'resolved', 'contact', v_content);
                v_result := 'closed';
            end if;
        else
            v_result := 'not_understood';
    end case;

    if p_event = 'doubt' then
        perform core.apply_alert_event(v_alert, 'worried', 'contact', v_content);
        perform core.enqueue_task('alarm', 'escalate', '[]');
    end if;
    if v_result in ('declined', 'closed') then
        perform core.enqueue_task('alarm', 'escalate', '[]');
    elsif v_result in ('needs_link', 'not_understood') and p_text is not null then
        perform core.append_alert_event(v_alert.alert_id, v_result, p_question.delivery_id, v_content);
        return (
            select v_answer || jsonb_build_object(
                'result', v_result, 'link', core.make_alert_link(d),
                'omits_request', not core.may_close_by_reply(v_alert, p_question.contact_id, p_question.news),
                'template', case
                    when v_result = 'needs_link' then 'reply_close_by_link'
                    when not v_is_shown or v_alert.is_drill then 'reply_unclear_help'
                    when core.has_acknowledged(v_alert, p_question.contact_id) then 'reply_shown_to_helper'
                    when p_question.kind = 'stand_by' then 'reply_shown_to_bystander'
                    else 'reply_shown_to_contact'
                end
            )
            from core.alert_deliveries as d
            where d.delivery_id = p_question.delivery_id
        );
    elsif v_result = 'acknowledged' and not core.may_close_by_reply(v_alert, p_question.contact_id, v_alert.news) then
        v_answer['closes_by_link'] := 'true';
    end if;
    return case v_result when 'closed' then '{}' else v_answer end || jsonb_build_object('result', v_result);
end
$$;

comment on function core.answer_contact(core.questions, text, text, text, timestamptz, core.reading) is
'Applies the event of core.answers that a contact''s text, key or button is, and returns our answer. p_means is the '
'channel, p_text and its p_reading are null for a key, and p_at is the time of a text that was found late.';
grant execute on function core.answer_contact(core.questions, text, text, text, timestamptz, core.reading)
to saferoute_tasks;
