create or replace function tasks.resend_unconfirmed(p_now timestamptz default null) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_due record;
    v_delivery core.alert_deliveries;
begin
    for v_due in
        select p.delivery_id, p.provider, d.user_id
        from core.delivery_providers as p
        -- OFFSET 0 forces one index lookup per receipt. A hash join would read every delivery.
        cross join lateral (select i.user_id from core.alert_deliveries as i where i.delivery_id = p.delivery_id offset 0) as d
        where p.receipt_due_at <= coalesce(p_now, now())
        order by p.receipt_due_at
    loop
        continue when not core.lock_walker(v_due.user_id, 'try');
        update core.delivery_providers as p set receipt_due_at = null
        where p.delivery_id = v_due.delivery_id and p.provider = v_due.provider and p.receipt_due_at is not null;
        if not found then
            return true;
        end if;
        -- The claim is cleared, so that a repeated tasks.note_sent cannot mark the delivery as sent again. The next
        -- provider always gets an attempt, even if this one needed the last.
        update core.alert_deliveries as d set
            state = 'queued', claim_id = null, next_attempt_at = clock_timestamp(), error = 'no receipt in time',
            attempts = least(d.attempts, (select greatest(r.attempts - 1, 1) from core.delivery_policies as r where r.channel = d.channel))
        where d.delivery_id = v_due.delivery_id and d.state = 'sent' and d.provider = v_due.provider and d.address is not null
            and exists (select from core.alerts as a where a.alert_id = d.alert_id and a.ended_at is null)
            and exists (
                select from core.delivery_providers as o where o.delivery_id = d.delivery_id and o.outcome not in ('accepted', 'refused')
            )
        returning d.* into v_delivery;
        if found then
            perform core.wake_for_delivery(v_delivery);
            perform core.append_alert_event(v_delivery.alert_id, 'failed', v_delivery.delivery_id, jsonb_build_object(
                'channel', v_delivery.channel, 'provider', v_delivery.provider, 'error', v_delivery.error, 'final', false
            ));
        end if;
        return true;
    end loop;
    return false;
end
$$;

comment on function tasks.resend_unconfirmed(timestamptz) is
'Takes one call for help whose receipt is overdue at p_now, and queues it for the next provider. Nothing is sent again if the message was delivered or acknowledged, the alert has ended, or no provider is left. Returns false if no receipt is overdue. Each call handles one walker, so that it holds only one lock.';
alter function tasks.resend_unconfirmed(timestamptz) owner to saferoute_tasks;
grant execute on function tasks.resend_unconfirmed(timestamptz) to worker;
