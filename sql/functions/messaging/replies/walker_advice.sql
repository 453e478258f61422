create or replace function core.walker_advice(
    p_question core.questions, p_event text, p_result text, p_is_shown boolean
) returns jsonb
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_has_code constant boolean := core.has_cancel_code(p_question.user_id);
    v_watch core.watches;
    v_template text;
begin
    if p_result in ('sos_raised', 'sos_alone') or p_is_shown and p_event <> 'arrive' then
        v_template := case
            when p_result = 'sos_alone' or not exists (select from core.alert_contacts(p_question.user_id))
                then 'reply_sos_alone'
            when core.has_reached_nobody(p_question.user_id)
                or p_is_shown and core.has_reached_nobody(p_question.user_id, '0') then 'reply_nobody_reached'
            when p_result = 'sos_raised' then 'reply_sos_raised'
            else (
                select case when bool_or(a.state = 'acknowledged') then 'reply_helped' else 'reply_passed_on' end
                from core.shown_open_alerts as a
                where a.user_id = p_question.user_id and not a.is_drill
                having bool_or(a.cause = 'sos')
            )
        end;
        if v_template is not null then
            return jsonb_build_object('template', v_template, 'has_notice', true);
        end if;
    end if;

    -- She must neither go to bed while a walk is watched, nor walk on believing that it still is.
    select w.* into v_watch
    from (
        select r.* from core.watches as r
        where r.user_id = p_question.user_id and r.ended_at is null and r.state <> 'planned'
        union all
        -- A reopened alarm has outlived its watch, whose link can still end it.
        select e.* from core.watches as e
        where e.user_id = p_question.user_id and e.journey_id = p_question.journey_id and p_question.kind <> 'in_sos'
            and p_result in ('alarm_raised', 'passed_on') and e.reason = 'alert_closed'
    ) as w
    order by w.journey_id = p_question.journey_id desc, w.starts_at desc
    limit 1;
    if not found then
        return case
            when p_result in ('walk_ended', 'unknown') and p_question.journey_id is not null and p_event <> 'arrive'
                then jsonb_build_object('template', 'reply_not_watched', 'link', core.timer_link())
            when p_result = 'unknown' then '{"template": "reply_idle"}'
            else '{}'
        end;
    end if;

    v_template := case
        when v_has_code and p_result = 'checked_in' and core.is_in_outage(p_question.user_id)
            then 'reply_code_after_outage'
        when p_event = 'arrive' and v_watch.journey_id = p_question.journey_id then 'reply_end_by_link'
        when p_is_shown and p_event <> 'arrive' and v_watch.state in ('alarm', 'ended') then 'reply_shown_to_walker'
        when p_result = 'alarm_raised' and v_watch.state = 'alarm' then 'reply_alarm_goes_on'
        when p_result in ('alarm_raised', 'passed_on') then null
        when p_event = 'arrive' then 'reply_other_watch'
        when p_event <> 'check_in' and v_has_code then 'reply_unclear_code'
        when p_event = 'deny' and p_question.kind = 'home' then 'reply_not_home'
        when p_result = 'not_checked_in' and (p_question.kind, p_question.state) = ('ok', 'waiting')
            then 'reply_unclear'
        when p_event <> 'check_in' then 'reply_unclear_home'
        when p_result <> 'checked_in' then 'reply_not_ended'
        when p_question.kind = 'home' or v_watch.expected_at <= now()
            then case when v_has_code then 'reply_not_ended' else 'reply_more_time' end
    end;
    if v_template is null then
        return '{}';
    end if;
    -- Our answer offers more time, so that a yes to it must not mean "home".
    return jsonb_build_object('template', v_template, 'omits_request', v_has_code, 'link', core.make_check_in_link(
        v_watch, clock_timestamp() + interval '1 hour', case when p_event in ('deny', 'explain') then 'ok' end
    ));
end
$$;

comment on function core.walker_advice(core.questions, text, text, boolean) is
'Returns the template and link of our answer to a walker, if she needs more than the usual text of p_result. '
'p_is_shown says whether her text is on her contacts'' page.';
grant execute on function core.walker_advice(core.questions, text, text, boolean) to saferoute_tasks;
