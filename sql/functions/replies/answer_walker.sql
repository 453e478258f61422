create or replace function core.answer_walker(
    p_link core.check_in_links, p_text text, p_meaning text, p_at timestamptz
) returns jsonb
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches;
    v_alert json;
    v_result text;
    v_text constant text := nullif(btrim(left(p_text, 1000)), '');
    v_is_unheard constant boolean := core.has_reached_nobody(p_link.user_id);
begin
    select w.* into v_watch from core.watches as w where w.journey_id = p_link.journey_id for no key update;
    if p_meaning = 'home' and ops.end_walk_by_reply(p_link) then
        return jsonb_build_object('result', core.answer_warning(p_link));
    elsif p_meaning in ('yes', 'home') then
        v_result := core.answer_warning(p_link);
        -- Her walk goes on, and she must learn that before she falls asleep.
        if p_meaning = 'home' and v_result <> 'walk_ended' or v_result = 'checked_in' and (v_watch.reason = 'overdue' or v_watch.expected_at <= now()) then
            return jsonb_build_object(
                'result', v_result, 'template', 'reply_not_ended', 'link', core.make_check_in_link(v_watch, p_link.expires_at)
            );
        end if;
        return jsonb_build_object('result', v_result);
    end if;
    if p_meaning = 'help' then
        v_alert := core.raise_alert(null, p_link.user_id, p_link.journey_id, 'sos', null, null, v_text, null, false, p_at);
        return jsonb_build_object('result', case when (v_alert ->> 'told')::integer > 0 then 'sos_raised' else 'sos_alone' end)
            || case when v_is_unheard then '{"template": "reply_nobody_reached"}' else '{}' end::jsonb;
    end if;
    if v_text is not null then
        perform core.note_journey_event(v_watch, 'reply', null, null, jsonb_build_object('text', v_text), coalesce(p_at, clock_timestamp()))
        where v_watch.journey_id is not null;
        perform core.pass_on_text(p_link.user_id, v_text, p_at);
    end if;
    if exists (select from core.shown_open_alerts as a where a.user_id = p_link.user_id and not a.is_drill) then
        return jsonb_strip_nulls(jsonb_build_object('result', 'passed_on', 'template', case
            when not exists (select from core.alert_contacts(p_link.user_id)) then 'reply_sos_alone'
            when core.has_reached_nobody(p_link.user_id, '0') then 'reply_nobody_reached'
        end));
    elsif v_watch.journey_id is null then
        return '{"result": "unknown"}';
    end if;
    return jsonb_build_object(
        'result', 'not_checked_in', 'template', 'reply_unclear', 'link', core.make_check_in_link(v_watch, p_link.expires_at)
    );
end
$$;

comment on function core.answer_walker(core.check_in_links, text, text, timestamptz) is
'Acts on the SMS with which a walker answers the warning that had this link, and returns our answer. If she was not warned, p_link is made up. A yes checks her in, and "home" ends the walk unless she has a cancel code. A cry for help raises an SOS with her words. An unclear reply leaves the watch as it is: she gets a new link, and her words are kept for the contacts.';
grant execute on function core.answer_walker(core.check_in_links, text, text, timestamptz) to saferoute_tasks;
