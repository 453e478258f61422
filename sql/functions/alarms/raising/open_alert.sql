create or replace function core.open_alert(
    p_call core.alerts, p_event text, p_position_from text, p_left_out text[]
) returns core.alerts
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts;
    v_held_id uuid;
    v_earlier core.alerts[];
    v_before core.alerts;
begin
    p_call.due_at := greatest(p_call.due_at, p_call.raised_at + make_interval(secs => coalesce(
        (select s.countdown_s from core.alert_settings as s where s.user_id = p_call.user_id and p_event = 'called'), 0
    )));
    p_call.kept_facts := core.alert_facts(p_call.user_id, p_call.journey_id);
    -- A further call does not say that she has stopped hiding, and its device may know nothing of the silent one.
    p_call.is_silent := p_call.is_silent or not p_call.is_drill and core.is_hiding(p_call.user_id);
    v_earlier := core.earlier_alerts(p_call, p_event = 'duress_code');
    foreach v_before in array v_earlier loop
        -- An alert that has ended has no kept_facts, but the watch of its walk still has the notes.
        p_call.kept_facts := core.with_walk_notes(
            p_call.kept_facts,
            coalesce(v_before.kept_facts, core.alert_facts(p_call.user_id, v_before.journey_id)) -> 'notes'
        );
        if v_before.holds_contacts and core.alert_stage(v_before) = 'closed' then
            v_held_id := v_before.alert_id;
        end if;
    end loop;
    p_call.holds_contacts := v_held_id is not null;
    p_call.shown_holds_contacts := v_held_id is not null;
    for v_attempt in 1..2 loop
        begin
            v_alert := core.apply_alert_event(
                p_call, p_event, case p_event when 'alarm' then 'watch' else 'walker' end,
                core.call_content(p_call, p_left_out) || jsonb_build_object('position_from', p_position_from)
                || case p_event when 'duress_code' then '{"shown": "resolved"}' else '{}' end::jsonb
            );
        exception when unique_violation then
            -- An alert that was deleted by hand may have left its ledger, which row security hides.
            if v_attempt = 2 then
                raise;
            end if;
        end;
        exit when v_alert.alert_id is not null;
        p_call.alert_id := core.uuid_v7();
        p_left_out := array_append(p_left_out, 'alert_id');
    end loop;
    insert into core.alert_recipients (
        alert_id, contact_id, user_id, name, from_name, channel, address, language, priority, state, contact_user_id,
        link_digests
    )
    select
        v_alert.alert_id, h.contact_id, h.user_id, h.name, h.from_name, h.channel, h.address, h.language, h.priority,
        h.state, h.contact_user_id, h.link_digests
    from core.alert_recipients as h
    where h.alert_id = v_held_id
    union all
    select
        v_alert.alert_id, c.contact_id, c.user_id, c.name, c.from_name, c.channel, c.address, c.language, c.priority,
        c.state, c.contact_user_id, '{}'
    from core.contacts as c
    -- Whoever has forced her may have added a contact since.
    where c.user_id = v_alert.user_id and (v_held_id is null or p_event <> 'duress_code' and not exists (
        select from core.alert_recipients as k where k.alert_id = v_held_id and k.contact_id = c.contact_id
    ));
    perform core.copy_alert_messages(b.alert_id, v_alert.alert_id) from unnest(v_earlier) as b;
    -- A new alert with a fresh position of its own needs no other, and an SOS must not wait for the search.
    if p_position_from is distinct from 'app' or not core.is_punctual(p_call.position_at, p_call.raised_at) then
        perform core.share_newest_position(p_call.user_id);
    end if;
    -- A person has one emergency. A hidden alert leaves the closed one alone, because the change would give it away.
    if not p_call.is_drill and p_event <> 'duress_code' then
        perform core.apply_alert_event(a, 'superseded', 'time') from core.alerts as a
        where a.user_id = p_call.user_id and core.alert_stage(a) = 'closed';
    end if;
    return v_alert;
end
$$;

comment on function core.open_alert(core.alerts, text, text, text[]) is
'Creates an alert with its recipients, and returns it. No other function does so. The alert takes over the words, '
'notes, silence, position and held contacts of core.earlier_alerts, and makes the end of a closed one final. '
'p_event is one that core.alert_transitions allows for a new alert. If the call''s id is already in use, '
'the alert gets a generated id.';
grant execute on function core.open_alert(core.alerts, text, text, text[]) to saferoute_api, saferoute_tasks;
