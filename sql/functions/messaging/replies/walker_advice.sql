create or replace function core.walker_advice(p_question core.questions, p_event text, p_result text) returns jsonb
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches;
    v_template text;
begin
    if p_result in ('passed_on', 'sos_raised') then
        return jsonb_strip_nulls(jsonb_build_object('template', case
            when not exists (select from core.alert_contacts(p_question.user_id)) then 'reply_sos_alone'
            when core.has_reached_nobody(p_question.user_id)
                or p_result = 'passed_on' and core.has_reached_nobody(p_question.user_id, '0')
                then 'reply_nobody_reached'
        end));
    end if;

    -- She must neither go to bed while a walk is watched, nor walk on believing that it still is.
    select w.* into v_watch from core.watches as w
    where w.user_id = p_question.user_id and w.state not in ('planned', 'ended')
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
        when p_event = 'arrive' and v_watch.journey_id = p_question.journey_id then 'reply_end_by_link'
        when p_result = 'alarm_raised' and v_watch.state = 'alarm' then 'reply_alarm_goes_on'
        when p_result in ('alarm_raised', 'sos_alone') then null
        when p_event = 'arrive' then 'reply_other_watch'
        when p_event = 'deny' and p_question.kind = 'home' then 'reply_not_home'
        when p_result = 'not_checked_in' and (p_question.kind, p_question.state) = ('ok', 'waiting')
            then 'reply_unclear'
        when p_event <> 'check_in' then 'reply_unclear_home'
        when p_result <> 'checked_in' then 'reply_not_ended'
        when p_question.kind = 'home' or v_watch.expected_at <= now() then 'reply_more_time'
    end;
    if v_template is null then
        return '{}';
    end if;
    -- Our answer offers more time, so that a yes to it must not mean "home".
    return jsonb_build_object('template', v_template, 'link', core.make_check_in_link(
        v_watch, clock_timestamp() + interval '1 hour', case when p_event in ('deny', 'explain') then 'ok' end
    ));
end
$$;

comment on function core.walker_advice(core.questions, text, text) is
'Returns the template and link of our answer to a walker, if she needs more than the usual text of p_result.';
grant execute on function core.walker_advice(core.questions, text, text) to saferoute_tasks;
