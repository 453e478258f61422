-- migration: data
-- Give recipients, answers and repeats to the alerts that are open or still have their end to tell.

update core.decisions set table_name = 'alert_recipients'
where table_name = 'held_contacts';

do $$
declare
    v_alert core.alerts;
begin
    for v_alert in
        select a.* from core.alerts as a
        where a.user_id is not null and a.alert_id in (
            select o.alert_id from core.owed_messages as o
            union
            select d.alert_id from core.alert_deliveries as d
            where d.kind in ('cancelled', 'resolved', 'lapsed') and (d.state = 'queued' or d.is_dead)
        )
        order by a.user_id
    loop
        v_alert := core.lock_alert(v_alert.alert_id);
        perform core.copy_contacts(array[v_alert.alert_id], v_alert.user_id, null) where not v_alert.holds_contacts;
        update core.alert_recipients as r set
            (answered_news, acknowledged_at) = (
                select
                    greatest(max(d.news), case when r.contact_id = v_alert.ended_by then v_alert.news end, 0),
                    greatest(
                        max(d.acknowledged_at) filter (where d.acknowledged_at >= v_alert.due_at),
                        case when r.contact_id = v_alert.acknowledged_by then v_alert.acknowledged_at end
                    )
                from core.alert_deliveries as d
                where d.alert_id = r.alert_id and d.contact_id = r.contact_id and d.state = 'acknowledged'
            )
        where r.alert_id = v_alert.alert_id and r.answered_news = 0;
        update core.alerts as a set
            notice = case when a.ended_at is null and m.reminded_at is not null then 'reminder' else a.state end,
            notice_at = coalesce(a.ended_at, m.reminded_at, a.acknowledged_at)
        from (
            select max(d.due_at) as reminded_at from core.alert_deliveries as d
            where d.alert_id = v_alert.alert_id and d.kind = 'reminder' and d.due_at > v_alert.due_at
        ) as m
        where a.alert_id = v_alert.alert_id and a.notice is null and a.state not in ('countdown', 'active');
        insert into core.owed_messages (alert_id, kind, due_at)
        select v_alert.alert_id, 'repeat', t.due_at from core.next_repeat_at(v_alert) as t (due_at)
        where v_alert.state = 'active' and t.due_at is not null
        on conflict do nothing;
        -- The review cancels the messages that were written ahead of their tier, or have piled up for one address.
        perform core.schedule_review(v_alert.alert_id, now())
        where coalesce(v_alert.ended_at > now() - interval '1 hour', true);
    end loop;
end
$$;
