create or replace function core.send_owed(p_alert core.alerts) returns core.inbox_entries[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_kind text;
    v_event text;
    v_tier smallint;
    v_entries core.inbox_entries[] := '{}';
begin
    loop
        delete from core.owed_messages as o
        where o.alert_id = p_alert.alert_id and o.kind = (
            select f.kind from core.owed_messages as f
            where f.alert_id = p_alert.alert_id and f.due_at <= clock_timestamp()
            -- After an outage, a tier or a restart makes an update or a reminder needless.
            order by array_position('{review,updated,acknowledged,reminder}', f.kind) nulls first, f.due_at, f.kind
            limit 1
        )
        returning o.kind into v_kind;
        exit when not found;
        v_event := case v_kind when 'ended' then p_alert.state when 'acknowledged' then v_kind end;
        if v_kind in ('tier', 'duress', 'repeat') then
            -- Tiers that were missed in an outage go out as one. Repeats continue their numbers.
            select greatest(
                p_alert.tier + (v_kind = 'repeat')::integer, min(s.tier),
                max(s.tier) filter (where p_alert.due_at + s.after <= clock_timestamp())
            ) into v_tier
            from core.alert_steps(p_alert) as s
            where s.tier > p_alert.tier;
            p_alert := core.apply_alert_event(p_alert, 'tier_due', 'time', jsonb_build_object('tier', v_tier));
        elsif v_kind = 'lapse' and ops.clock_leap() > '0' then
            -- The alert's time may not really be over, so ask again later.
            insert into core.owed_messages (alert_id, kind, due_at)
            values (p_alert.alert_id, v_kind, core.owed_at(p_alert, v_kind));
        elsif v_kind = 'lapse' then
            p_alert := core.apply_alert_event(p_alert, 'lapsed', 'time');
        elsif v_kind = 'reminder' then
            p_alert := core.apply_alert_event(p_alert, 'reminder_due', 'time');
        elsif v_kind = 'no_news' then
            p_alert := core.apply_alert_event(p_alert, 'no_news', 'time');
            v_event := 'resumed';
        elsif v_kind = 'review' and p_alert.state = 'acknowledged' and not exists (
            select from core.alert_recipients as r
            where r.alert_id = p_alert.alert_id and r.state = 'accepted' and r.acknowledged_at is not null
        ) then
            p_alert := core.apply_alert_event(p_alert, 'helper_left', 'contact');
            v_event := 'resumed';
        end if;
        -- A first tier that is still to come will carry all news.
        if p_alert.tier > p_alert.tier_offset or p_alert.ended_at is not null
            or core.alert_stage(p_alert) = 'acknowledged'
        then
            v_entries := v_entries || core.queue_deliveries(p_alert);
        end if;
        if v_event is not null then
            v_entries := v_entries || core.notify_walker(p_alert, v_event);
        end if;
    end loop;
    return v_entries;
end
$$;

comment on function core.send_owed(core.alerts) is
'Acts on the rows of core.owed_messages that are due for an alert, removes them, and queues the messages that follow. '
'The caller must have locked the walker. Returns the entries to pass to core.add_inbox_entries.';
grant execute on function core.send_owed(core.alerts) to saferoute_api, saferoute_tasks;
