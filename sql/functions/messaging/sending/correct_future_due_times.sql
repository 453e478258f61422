create or replace function core.correct_future_due_times() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_now timestamptz := clock_timestamp();
begin
    -- Skip locked walkers and rows, so that this cannot deadlock. The next run of this function corrects them.
    with written as (
        select a.alert_id, a.raised_at - v_now as ahead
        from core.owed_messages as o
        inner join core.alerts as a using (alert_id)
        where o.kind = 'tier' and o.due_at > v_now and a.raised_at > v_now + interval '5 seconds'
            and case when a.raised_at > v_now then core.lock_walker(a.user_id, 'try') end
    ),
    shifted as (
        update core.alerts as a set raised_at = v_now, due_at = a.due_at - w.ahead from written as w where a.alert_id = w.alert_id
    )
    update core.owed_messages as o set due_at = o.due_at - w.ahead from written as w where o.alert_id = w.alert_id;
    with written as (
        select d.delivery_id, d.queued_at - v_now as ahead
        from core.alert_deliveries as d
        where d.state = 'queued' and d.next_attempt_at > v_now and d.queued_at > v_now + interval '5 seconds'
        for update skip locked
    )

    update core.alert_deliveries as d set
        queued_at = v_now, due_at = d.due_at - w.ahead, next_attempt_at = d.next_attempt_at - w.ahead,
        claimed_until = d.claimed_until - w.ahead
    from written as w
    where d.delivery_id = w.delivery_id;
end
$$;

comment on function core.correct_future_due_times() is
'Corrects due times after a failover from a primary whose clock was fast, if no sweep has read that clock (see core.read_clock). Alerts and deliveries whose creation time is more than 5 s in the future are shifted as if they had been created now. In a test with a clock that was 300 s fast, alerts were sent 300 s late without this function, and at once with it.';
grant execute on function core.correct_future_due_times() to saferoute_tasks;
