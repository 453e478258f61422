create or replace function core.lock_roots(p_is_blocked boolean)
returns table (pid integer, prepared_id xid, locked text, awaited_since timestamptz)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    with recursive locks as materialized (
        select
            l.*, row(l.locktype, l.database, l.relation, l.transactionid, l.classid, l.objid)::text as target,
            -- A prepared transaction has no process.
            coalesce(l.pid::text, l.virtualtransaction) as holder
        from pg_catalog.pg_locks as l
        where l.pid is distinct from pg_backend_pid()
    ),

    waits as materialized (
        select distinct
            w.holder as waiter, w.pid as waiting_pid, w.waitstart, h.holder,
            case
                when w.relation is not null and w.locktype <> 'tuple' then core.qualified_name(w.relation)
                when w.locktype in ('tuple', 'transactionid') then 'a row' || coalesce((
                    select ' of ' || min(core.qualified_name(t.relation))
                    from locks as t
                    where t.pid = w.pid and t.locktype = 'tuple'
                ), '')
                else format('a key of the type %s', w.locktype)
            end as locked
        from locks as w
        cross join unnest(pg_blocking_pids(w.pid)) as b (pid)
        inner join locks as h on b.pid = h.pid or (b.pid = 0 and h.pid is null and w.target = h.target)
        where not w.granted
    ),

    queue (holder, locked) as (
        select w.holder, w.locked
        from waits as w
        inner join pg_catalog.pg_stat_activity as a on w.waiting_pid = a.pid
        where a.datname = current_database() and a.usename in ('authenticator', 'worker')
            and w.waitstart < clock_timestamp() - core.threshold_time('lock_wait_s')
        union
        -- The next SOS would wait for these, even if the last one has given up.
        select l.holder, core.qualified_name(l.relation)
        from locks as l
        inner join pg_catalog.pg_database as d on l.database = d.oid
        inner join pg_catalog.pg_class as c on l.relation = c.oid
        where d.datname = current_database() and l.locktype = 'relation' and c.relkind in ('r', 'p', 'v', 'm') and case
            when p_is_blocked and l.mode = 'AccessExclusiveLock' then c.relpersistence <> 't'
            else l.relation = any(core.rehearsed_tables()::oid[])
                and l.mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')
        end
        union
        select l.holder, s.locked
        from core.skipped_rows() as s
        inner join locks as l on s.locker = l.transactionid and l.granted
        where not p_is_blocked
        union
        select w.holder, w.locked from queue as q inner join waits as w on q.holder = w.waiter
    )

    select distinct on (q.holder)
        l.pid, case when l.pid is null then l.transactionid end, q.locked,
        (select min(w.waitstart) from waits as w where w.holder = q.holder)
    from queue as q
    inner join locks as l on q.holder = l.holder and (l.pid is not null or l.locktype = 'transactionid')
    where not exists (select from waits as w where w.waiter = q.holder)
    order by q.holder asc, l.transactionid::text::bigint asc, q.locked asc;
end
$$;

comment on function core.lock_roots(boolean) is
'Follows each queue for a lock that holds up our programs, and returns the session or the prepared transaction at its '
'root, with what it has locked. With p_is_blocked, it includes whatever keeps any table from being read.';
