create or replace function tasks.sound_alarm(p_now timestamptz default null) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_now timestamptz := coalesce(p_now, clock_timestamp());
    v_due record;
    v_watch core.watches;
    v_replies core.journey_events [];
begin
    -- Pick at random among the watches whose alarm is due, so that a watch whose alert keeps failing cannot block the
    -- others.
    for v_due in select w.journey_id, w.user_id from core.watches as w where w.is_alarm_due order by random() loop
        continue when not core.lock_walker(v_due.user_id, 'try');
        select w.* into v_watch from core.watches as w where w.journey_id = v_due.journey_id and w.is_alarm_due for no key update skip locked;
        exit when found;
    end loop;
    if v_watch.journey_id is null then
        return null;
    end if;
    v_watch := (core.apply_watch_event(v_watch, 'alert_raised', v_now, v_watch.reason)).watch;
    v_replies := array(select e from core.journey_events as e where e.journey_id = v_watch.journey_id and e.event = 'reply' order by e.seq);
    -- Tell her too, because she may only have fallen asleep. A walker who has called for help may be hiding.
    if exists (select from core.alert_contacts(v_watch.user_id)) and not core.shows_open_alert(v_watch.user_id, null) then
        perform core.notify_walker_urgently(
            v_watch.user_id, 'own_alarm_raised',
            jsonb_build_object('link', l.link, 'event', jsonb_build_object('type', 'watch', 'event', 'alarm', 'link', l.link)),
            case when core.is_in_outage(v_watch.user_id) then 'all' else 'first' end
        )
        from core.make_check_in_link(v_watch, clock_timestamp() + interval '12 hours') as l (link);
    end if;
    -- No position is passed, so the alert uses the walk's last position. Its message is the walker's last unclear reply.
    perform core.raise_alert(
        v_watch.alert_id, v_watch.user_id, v_watch.journey_id, v_watch.reason, null, null,
        v_replies[cardinality(v_replies)].content ->> 'text', null, false
    );
    perform core.append_alert_event((core.alert_of_watch(v_watch)).alert_id, 'replied', null, jsonb_build_object('message', r.content -> 'text', 'pressed_at', r.at, 'is_kept', true))
    from unnest(v_replies) as r;
    return json_build_object('journey_id', v_watch.journey_id, 'alert_id', v_watch.alert_id);
end
$$;

comment on function tasks.sound_alarm(timestamptz) is
'Raises the alert for one walk whose alarm is due, and returns the ids of the walk and the alert, or null if no alarm is due. Call it only once per transaction. Each alert locks its recipients'' inboxes in a fixed order to avoid deadlocks, and a second alert in the same transaction would break that order. Tests can override the time with p_now.';
alter function tasks.sound_alarm(timestamptz) owner to saferoute_tasks;
grant execute on function tasks.sound_alarm(timestamptz) to worker;
