create or replace function core.claim_watches(p_now timestamptz, p_limit integer) returns setof core.watches
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
-- Walk the index of due times, which stops at p_limit and marks the dead entries that it passes.
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set enable_bitmapscan = 'off'
as $$
begin
    return query
    select l.*
    from (
        (
            select w.journey_id, w.user_id from core.watches as w
            where w.next_look_at <= p_now and not core.stays_due(w.failed_at, w.is_alarm_due)
            order by w.next_look_at
        )
        union all
        (
            select w.journey_id, w.user_id from core.watches as w
            where w.next_look_at <= p_now and core.stays_due(w.failed_at, w.is_alarm_due)
            order by w.failed_at nulls first
        )
        -- OFFSET 0 keeps the sorting before the locking, so that only the walkers of this batch are locked.
        offset 0
    ) as d
    cross join lateral (
        select w.* from core.watches as w
        where w.journey_id = d.journey_id and core.lock_walker(d.user_id, 'try')
        for no key update skip locked
        offset 0
    ) as l
    where l.next_look_at <= p_now
    limit p_limit;
end
$$;

comment on function core.claim_watches(timestamptz, integer) is
'Locks and returns up to p_limit watches whose check is due, the longest due first. Watches that stay due (core.stays_due) come last, and those that failed take turns. A walker whom somebody else has locked is left to a concurrent sweep, or to the next one.';
grant execute on function core.claim_watches(timestamptz, integer) to saferoute_tasks;
