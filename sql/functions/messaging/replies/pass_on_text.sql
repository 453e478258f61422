create or replace function core.pass_on_text(p_user_id uuid, p_journey_id uuid, p_text text, p_at timestamptz)
returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches;
begin
    p_text := btrim(left(p_text, 1000));
    -- She may answer our request for her code by SMS, and her contacts must not read it.
    if p_text ~ '[0-9]{4}' and core.is_good_news(
        core.whole_reply_meaning('ok ' || regexp_replace(p_text, '[0-9]{4,}', '', 'g'), 'walker', null)
    ) and exists (select from core.alert_settings as s where s.user_id = p_user_id and s.cancel_code_digest is not null)
    then
        p_text := regexp_replace(p_text, '[0-9]{4,}', '****', 'g');
    end if;

    select w.* into v_watch from core.watches as w
    where w.journey_id = p_journey_id and w.state <> 'ended' and p_text <> ''
    for no key update;
    if found then
        perform core.store_watch(core.note_journey_event(
            v_watch, 'reply', null, null, jsonb_build_object('text', p_text), coalesce(p_at, clock_timestamp())
        ));
    end if;
    perform core.apply_alert_event(a, 'wrote', 'walker', jsonb_build_object('message', p_text, 'pressed_at', p_at))
    from core.alerts as a
    where a.user_id = p_user_id and a.ended_at is null and not a.is_drill and p_text <> ''
        -- A phone may send the same automatic reply to each of our answers.
        and not exists (select from core.alert_events as e where e.alert_id = a.alert_id and e.content ->> 'message' = p_text);
    if found then
        perform core.enqueue_task('alarm', 'escalate', '[]');
    end if;
end
$$;

comment on function core.pass_on_text(uuid, uuid, text, timestamptz) is
'Adds a walker''s SMS to her open alerts as bad news, because only a person can tell whether it is. The watch of '
'p_journey_id keeps it for an alarm that may follow.';
grant execute on function core.pass_on_text(uuid, uuid, text, timestamptz) to saferoute_tasks;
