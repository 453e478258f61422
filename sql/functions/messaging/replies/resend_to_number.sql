create or replace function core.resend_to_number(p_from text) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
begin
    for v_delivery in
        update core.alert_deliveries as d set
            state = 'queued', is_dead = false, next_attempt_at = least(d.next_attempt_at, clock_timestamp())
        where d.state in ('queued', 'failed') and d.claimed_until is null and d.delivery_id in (
            select distinct on (n.alert_id) n.delivery_id
            from core.alert_deliveries as n
            inner join core.alerts as a on n.alert_id = a.alert_id
            where n.address = any(core.sender_numbers(p_from)) and n.channel = 'sms' and a.ended_at is null
                and n.kind in ('alert', 'duress', 'updated') and n.state <> 'cancelled'
            order by n.alert_id asc, n.queued_at desc
        )
        returning d.*
    loop
        delete from core.delivery_providers as p where p.delivery_id = v_delivery.delivery_id and p.outcome = 'refused';
        perform core.wake_for_delivery(v_delivery);
    end loop;
    return found;
end
$$;

comment on function core.resend_to_number(text) is
'Sends a number the alarms that it has missed, because its SMS to us shows that it can be reached again. Returns '
'whether there are any. The caller must have locked the walkers.';
grant execute on function core.resend_to_number(text) to saferoute_tasks;
