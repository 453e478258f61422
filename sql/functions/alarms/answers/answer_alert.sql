create or replace function core.answer_alert(
    p_alert_id uuid, p_contact_id uuid, p_event text, p_means text, p_news integer default null
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts := core.lock_alert(p_alert_id);
    v_actor text := 'contact';
    v_is_taken boolean;
begin
    if p_contact_id is null then
        perform core.fail('SR090', format('alert %s', p_alert_id));
    elsif p_event = 'not_safe' then
        perform ops.resume_alert(p_alert_id, p_contact_id, p_means, false);
    elsif v_alert.state = 'lapsed' then
        null;
    elsif v_alert.ended_at is not null and v_alert.state <> p_event then
        perform core.fail('SR092', case
            when (ops.other_open_alarm(p_alert_id, p_contact_id, null)).kind is not null
                then 'Another alarm of this person is still open. Answer the newest message.'
        end);
    elsif p_event = 'acknowledged' then
        v_is_taken := core.acknowledge(p_alert_id, p_contact_id, p_means, p_news) = 'acknowledged';
    elsif core.takes_answer(v_alert, p_contact_id, p_news) then
        v_is_taken := true;
        if v_alert.is_duress then
            select case
                when count(distinct p.person) filter (where c.contact_id = any(v_alert.closed_by || p_contact_id))
                    >= least(2, count(distinct p.person)) then 'contacts'
                when p_contact_id <> all(v_alert.closed_by) then 'contact'
            end into v_actor
            from core.alert_recipients as c, coalesce(c.contact_user_id, c.contact_id) as p (person)
            where c.alert_id = p_alert_id and c.state = 'accepted';
        end if;
        perform core.apply_alert_event(v_alert, 'resolved', v_actor, jsonb_build_object('contact_id', p_contact_id, 'means', p_means));
        perform core.enqueue_task('alarm', 'escalate', '[]');
    end if;
    update core.alert_recipients as r set answered_news = v_alert.news
    where v_is_taken and r.alert_id = p_alert_id and r.contact_id = p_contact_id;
    return core.alert_summary_for_contact(p_alert_id, p_contact_id);
end
$$;

comment on function core.answer_alert(uuid, uuid, text, text, integer) is
'Applies a contact''s answer, acknowledged, resolved or not_safe, and returns the alert as that contact sees it. A duress alert is resolved only if two different people say so, or the only contact does. Raises SR090 if p_contact_id is null, and SR092 if the alert has ended in another way.';
grant execute on function core.answer_alert(uuid, uuid, text, text, integer) to saferoute_api;
