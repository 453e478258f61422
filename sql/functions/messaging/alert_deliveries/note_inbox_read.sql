create or replace function tasks.note_inbox_read(p_user_id uuid, p_sequence bigint) returns integer
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_delivery record;
    v_noted integer := 0;
begin
    for v_delivery in
        select d.delivery_id, d.alert_id, d.user_id
        from core.alert_deliveries as d
        where d.channel = 'live' and d.recipient_id = p_user_id and d.state in ('sent', 'delivered')
            and d.alert_id in (
                select e.alert_id
                from core.inbox_entries as e
                -- Look at the last 100 entries only. Connected clients report their read position often, so older
                -- entries have already been marked.
                where e.user_id = p_user_id and e.sequence <= p_sequence and e.sequence > p_sequence - 100
            )
        order by d.user_id, d.alert_id, d.delivery_id
    loop
        perform core.lock_walker(v_delivery.user_id);
        update core.alert_deliveries as d set
            state = 'read',
            delivered_at = coalesce(d.delivered_at, clock_timestamp()),
            read_at = clock_timestamp()
        where d.delivery_id = v_delivery.delivery_id and d.state in ('sent', 'delivered');
        continue when not found;
        perform core.append_alert_event(v_delivery.alert_id, 'read', v_delivery.delivery_id, '{"channel": "live"}');
        v_noted := v_noted + 1;
    end loop;
    return v_noted;
end
$$;

comment on function tasks.note_inbox_read(uuid, bigint) is
'Marks a user''s in-app deliveries as read, up to this inbox sequence number. Returns the number of deliveries marked, which is 0 on a repeated call.';
alter function tasks.note_inbox_read(uuid, bigint) owner to saferoute_tasks;
grant execute on function tasks.note_inbox_read(uuid, bigint) to authenticator;
