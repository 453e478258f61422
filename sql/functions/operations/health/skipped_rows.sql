create or replace function core.skipped_rows() returns table (locker xid, locked text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select w.xmax, 'a row of core.watches'
    from core.watches as w
    where w.next_look_at < clock_timestamp() - (select core.threshold_time('lock_wait_s'))
    union
    select d.xmax, 'a row of core.alert_deliveries'
    from core.sendable_deliveries as s
    inner join core.alert_deliveries as d on s.delivery_id = d.delivery_id
    where s.next_attempt_at < clock_timestamp() - (select core.threshold_time('lock_wait_s'));
end
$$;

comment on function core.skipped_rows() is
'Returns the transactions that last locked an overdue watch or message. Workers skip such a row instead of waiting for '
'it, so no queue for a lock shows it.';
