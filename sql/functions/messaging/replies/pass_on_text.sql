create or replace function core.pass_on_text(p_own core.questions, p_meaning text, p_text text, p_at timestamptz)
returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Only a person can tell whether words that we do not know are bad news.
    v_is_news constant boolean := (core.is_good_news(p_meaning) or p_meaning = 'reaction') is not true;
    v_watch core.watches;
    v_is_shown boolean;
begin
    if p_meaning = 'coming' or p_meaning is not null and v_is_news then
        perform core.keep_watching(p_own.user_id, v_is_news);
    end if;
    select w.* into v_watch from core.watches as w
    where w.journey_id = p_own.journey_id and w.state <> 'ended' and not core.is_good_news(p_meaning)
        and (select count(*) < 50 from core.journey_events as e where e.journey_id = w.journey_id and e.event = 'reply')
    for no key update;
    if found and p_text <> '' then
        perform core.store_watch(core.note_journey_event(
            v_watch, 'reply', null, null, jsonb_build_object('text', p_text), coalesce(p_at, clock_timestamp())
        ));
    end if;
    select bool_or(core.add_alert_text(a, null, p_text, v_is_news, p_at) and o.alert_id is not null) into v_is_shown
    from core.alerts as a
    left join core.shown_open_alerts as o on a.alert_id = o.alert_id
    where a.user_id = p_own.user_id and a.ended_at is null and not a.is_drill;
    return v_is_shown is true;
end
$$;

comment on function core.pass_on_text(core.questions, text, text, timestamptz) is
'Adds a walker''s SMS to her open alerts, and returns whether one that she knows of shows it. Her watch keeps it for '
'an alarm that may follow. p_meaning is null if the text seems to be about somebody else.';
grant execute on function core.pass_on_text(core.questions, text, text, timestamptz) to saferoute_tasks;
