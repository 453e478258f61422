create or replace function core.takes_answer(p_alert core.alerts, p_contact_id uuid, p_news integer) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if core.is_overtaken_answer(p_alert.alert_id, p_contact_id) then
        perform core.note_overtaken();
    -- Whoever can answer an alert knows at least its first news.
    elsif greatest(coalesce(p_news, core.news_known_to(p_alert.alert_id, p_contact_id)), 1) >= p_alert.news then
        return true;
    end if;
    perform core.apply_alert_event(p_alert, 'outdated', 'contact', jsonb_build_object('contact_id', p_contact_id));
    perform core.enqueue_task('alarm', 'escalate', '[]');
    return false;
end
$$;

comment on function core.takes_answer(core.alerts, uuid, integer) is
'Returns whether a contact''s answer covers all the bad news of an alert, and records it as outdated if it does not. p_news is the count that the contact has seen, or null to use what they have been sent.';
grant execute on function core.takes_answer(core.alerts, uuid, integer) to saferoute_api, saferoute_tasks;
