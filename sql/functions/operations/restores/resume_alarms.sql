create or replace function core.resume_alarms() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts;
begin
    -- If only one table of a pair could be read, its counter may be behind, and the next event would collide.
    insert into core.inboxes as i
    select e.user_id, max(e.sequence) from core.inbox_entries as e
    where not exists (select from core.inboxes as o where o.user_id = e.user_id and o.last_sequence >= e.sequence) group by e.user_id
    on conflict (user_id) do update set last_sequence = greatest(i.last_sequence, excluded.last_sequence);
    update core.watches as w set last_seq = (select max(e.seq) from core.journey_events as e where e.journey_id = w.journey_id)
    where w.ended_at is null and exists (select from core.journey_events as e where e.journey_id = w.journey_id and e.seq > w.last_seq);
    perform core.apply_watch_event(w, 'ended', clock_timestamp())
    from core.watches as w inner join core.journeys as j on j.journey_id = w.journey_id
    where w.ended_at is null and j.ended_at is not null;

    for v_alert in
        select a.* from core.alerts as a
        where coalesce(a.ended_at > now() - interval '1 hour', true) and a.user_id <> core.self_test_user() order by a.user_id
    loop
        begin
            perform core.lock_walker(v_alert.user_id);
            insert into core.alert_chains as c
            select e.alert_id, e.number, e.digest from core.alert_events as e where e.alert_id = v_alert.alert_id order by e.number desc limit 1
            on conflict (alert_id) do update set number = excluded.number, digest = excluded.digest where c.number < excluded.number;
            continue when v_alert.ended_at is not null;
            insert into core.owed_messages select v_alert.alert_id, 'tier', greatest(v_alert.due_at, clock_timestamp())
            where v_alert.state <> 'acknowledged' and not exists (select from core.owed_messages as o where o.alert_id = v_alert.alert_id);
            -- The alert may have copied its contacts while they were missing or wrong, and a stranger may have answered it.
            perform core.copy_contacts(array[v_alert.alert_id], v_alert.user_id, null) where not v_alert.holds_contacts;
            perform core.copy_contacts(array[v_alert.alert_id], c.user_id, c.contact_id)
            from core.contacts as c
            where v_alert.holds_contacts and c.user_id = v_alert.user_id and c.invited_at <= v_alert.raised_at and not exists (
                select from core.alert_recipients as h where (h.alert_id, h.contact_id, h.address, h.state) = (v_alert.alert_id, c.contact_id, c.address, c.state)
            );
            update core.alert_recipients as r set acknowledged_at = d.acknowledged_at
            from core.alert_deliveries as d
            where r.alert_id = v_alert.alert_id and r.contact_id = v_alert.acknowledged_by and r.acknowledged_at is null
                and (d.alert_id, d.contact_id, d.state) = (r.alert_id, r.contact_id, 'acknowledged')
                and (d.address = r.address or d.channel = 'live' and d.recipient_id = r.contact_user_id);
            v_alert := core.apply_late_answer(v_alert.alert_id);
            continue when v_alert.ended_at is not null;
            perform ops.review_alerts(v_alert.user_id);
            if not exists (select from core.recipient_addresses(v_alert.alert_id)) then
                raise warning 'The open alert % has no contact to tell. Try to reach its walker.', v_alert.alert_id;
            end if;
        exception when data_exception or integrity_constraint_violation or plpgsql_error then
            raise warning 'The alert % may not go on: %. Try to reach its walker.', v_alert.alert_id, sqlerrm;
        end;
    end loop;
end
$$;

comment on function core.resume_alarms() is
'Lets alerts and watches go on after a restore or repair. Contacts who have come back are told of the open alerts.';
