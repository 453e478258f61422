create or replace function core.answer_contact(
    p_question core.questions, p_event text, p_means text, p_is_key boolean, p_at timestamptz
) returns jsonb
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert constant core.alerts := core.lock_alert(p_question.alert_id);
    v_content constant jsonb := jsonb_build_object('contact_id', p_question.contact_id, 'means', p_means);
    v_result text;
begin
    if p_question.kind = 'all_clear' and p_event = 'explain' then
        return '{"result": "ended", "template": "reply_ended_unheard"}';
    elsif p_question.state = 'closed' then
        return jsonb_build_object('language', p_question.language, 'result', case
            when p_question.kind = 'all_clear' then 'ended'
            when p_question.kind = 'no_all_clear' or p_event = 'doubt' then 'no_all_clear'
            else 'unknown'
        end);
    elsif not p_is_key then
        -- A key belongs to one message. A text covers what was sent, but an all-clear must not have crossed bad news.
        p_question.news := core.news_sent_to(v_alert.alert_id, p_question.contact_id, case p_event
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
        when 'resume' then
            update core.owed_messages as o set due_at = clock_timestamp()
            where o.alert_id = v_alert.alert_id and o.kind = 'no_news';
            v_result := 'resumed';
        when 'close' then
            v_result := 'needs_link';
            if core.may_close_by_reply(v_alert, p_question.contact_id, p_question.news) then
                perform core.apply_alert_event(v_alert, 'resolved', 'contact', v_content);
                v_result := 'closed';
            end if;
        else
            v_result := 'not_understood';
    end case;

    perform core.append_alert_event(v_alert.alert_id, 'not_safe', p_question.delivery_id, v_content)
    where p_event in ('resume', 'doubt');
    if v_result in ('declined', 'resumed', 'closed') then
        perform core.enqueue_task('alarm', 'escalate', '[]');
    elsif v_result in ('needs_link', 'not_understood') and not p_is_key then
        perform core.append_alert_event(v_alert.alert_id, v_result, p_question.delivery_id, v_content);
        return (
            select jsonb_build_object(
                'result', v_result, 'link', core.make_alert_link(d),
                'template', case v_result when 'needs_link' then 'reply_close_by_link' else 'reply_unclear_help' end
            )
            from core.alert_deliveries as d
            where d.delivery_id = p_question.delivery_id
        );
    end if;
    return jsonb_build_object('result', v_result);
end
$$;

comment on function core.answer_contact(core.questions, text, text, boolean, timestamptz) is
'Applies the event of core.answers that a contact''s text, key or button is, and returns our answer. p_means is the '
'channel, and p_at the time of a text that was found late.';
grant execute on function core.answer_contact(core.questions, text, text, boolean, timestamptz) to saferoute_tasks;
