create or replace function core.send_owed(
    p_alert core.alerts, p_is_new boolean default false
) returns core.inbox_entries[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_kind text;
    v_tier smallint;
    v_tiers int4range;
    v_entries core.inbox_entries [] := '{}';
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
        if v_kind in ('tier', 'duress') then
            -- Tiers that were missed in an outage go out as one.
            select greatest(min(s.tier), max(s.tier) filter (where p_alert.due_at + s.after <= clock_timestamp())) into v_tier
            from core.alert_steps(p_alert) as s where s.tier > p_alert.tier;
            continue when v_tier is null; -- An operator has removed the tier.
            v_tiers := int4range(p_alert.tier, v_tier, '(]');
            if not p_is_new then
                -- Include the contacts who have accepted in the meantime, and leave out those who are gone.
                perform core.add_deliveries(p_alert, v_tiers);
                update core.alert_deliveries as d set state = 'cancelled'
                where d.alert_id = p_alert.alert_id and d.state = 'queued' and d.attempts = 0 and d.tier::integer <@ v_tiers
                    and not core.has_consent(d.alert_id, d.contact_id, d.recipient_id, d.address);
            end if;
            p_alert := core.apply_alert_event(p_alert, 'tier_due', 'time', jsonb_build_object('tier', v_tier));
            for v_each in lower(v_tiers)..v_tier loop
                v_entries := v_entries || core.queue_deliveries(p_alert, core.alert_kind(p_alert), v_each::smallint);
            end loop;
            p_is_new := false;
        elsif v_kind = 'lapse' then
            p_alert := core.apply_alert_event(p_alert, 'lapsed', 'time');
        elsif v_kind = 'review' and p_alert.state = 'acknowledged' and not exists (
            select from core.alert_contacts(p_alert.user_id, case when p_alert.holds_contacts then p_alert.alert_id end) as c
            where c.contact_id = p_alert.acknowledged_by or core.has_acknowledged(p_alert, c.contact_id)
        ) then
            p_alert := core.apply_alert_event(p_alert, 'helper_left', 'contact');
            v_entries := v_entries || core.notify_walker(p_alert, 'resumed');
        elsif v_kind in ('updated', 'review') then
            v_entries := v_entries || core.send_news(p_alert);
        elsif v_kind = 'no_news' then
            p_alert := core.apply_alert_event(p_alert, 'no_news', 'time');
            v_entries := v_entries || core.notify_walker(p_alert, 'resumed');
        else
            v_entries := v_entries || core.send_alert_update(p_alert, case v_kind when 'ended' then p_alert.state else v_kind end);
        end if;
    end loop;
    return v_entries;
end
$$;

comment on function core.send_owed(core.alerts, boolean) is
'Acts on the rows of core.owed_messages that are due for an alert, oldest first, and removes them. The caller must have locked the walker. p_is_new says that the alert''s deliveries were written in this transaction. Returns the entries to pass to core.add_inbox_entries.';
grant execute on function core.send_owed(core.alerts, boolean) to saferoute_api, saferoute_tasks;
