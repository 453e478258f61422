-- Views of PostgreSQL's own statistics. None of them locks a table, so they answer while others wait.
create or replace view ops.bloat as
select
    t.relid::regclass as relation,
    c.relpages * b.page_bytes as table_bytes,
    case
        when w.bytes is not null
            then greatest(c.relpages - ceil(c.reltuples * w.bytes / b.filled_bytes), 0)::bigint * b.page_bytes
    end as wasted_bytes,
    b.live_rows,
    t.n_dead_tup as dead_rows,
    round(100.0 * t.n_dead_tup / nullif(b.live_rows + t.n_dead_tup, 0), 1) as dead_percent,
    greatest(t.last_vacuum, t.last_autovacuum) as vacuumed_at,
    age(c.relfrozenxid) as xid_age
from pg_catalog.pg_stat_user_tables as t
inner join pg_catalog.pg_class as c on t.relid = c.oid
left join ops.row_widths() as w on t.schemaname = w.schema_name and t.relname = w.table_name
left join lateral pg_options_to_table(c.reloptions) as o on o.option_name = 'fillfactor'
cross join
    lateral (
        select
            current_setting('block_size')::bigint as page_bytes,
            -- A restore or a failover resets the counters, which are then too low until the next analysis.
            case
                when coalesce(t.last_analyze, t.last_autoanalyze) is null then greatest(t.n_live_tup, c.reltuples::bigint)
                else t.n_live_tup
            end as live_rows,
            (current_setting('block_size')::integer - 24) * coalesce(o.option_value::integer, 100) / 100 as filled_bytes
    ) as b
where c.relkind <> 'p'
order by wasted_bytes desc nulls last, dead_rows desc;

comment on view ops.bloat is 'The dead rows and the estimated unused space of each table, worst first. Ask the primary.';
comment on column ops.bloat.relation is 'The table or partition.';
comment on column ops.bloat.table_bytes is 'Its size at the last vacuum or analysis, without indexes and TOAST.';
comment on column ops.bloat.wasted_bytes is 'An estimate of what rewriting it would free. It is null unless every column is a point, or has statistics that saferoute_owner may read.';
comment on column ops.bloat.live_rows is 'The estimated number of rows.';
comment on column ops.bloat.dead_rows is 'Old row versions that vacuum has not removed yet.';
comment on column ops.bloat.dead_percent is 'Their share of all row versions.';
comment on column ops.bloat.vacuumed_at is 'When it was last vacuumed, by hand or by autovacuum.';
comment on column ops.bloat.xid_age is 'The age of its oldest unfrozen transaction id.';

create or replace view ops.blocking_locks as
select
    l.pid as waiting_pid,
    w.application_name as waiting_application,
    w.query as waiting_query,
    clock_timestamp() - l.waitstart as waited,
    l.mode as lock_mode,
    coalesce(l.relation::regclass::text, l.locktype) as locked,
    p.pid as blocking_pid,
    b.usename::text as blocking_role,
    b.application_name as blocking_application,
    b.state as blocking_state,
    b.query as blocking_query,
    b.xact_start as blocking_since,
    cardinality(pg_blocking_pids(p.pid)) = 0 as is_root
from pg_catalog.pg_locks as l
inner join pg_catalog.pg_stat_activity as w on l.pid = w.pid
cross join lateral (select distinct unnest(pg_blocking_pids(l.pid)) as pid) as p
left join pg_catalog.pg_stat_activity as b on p.pid = b.pid
where not l.granted and w.datname = current_database()
order by l.waitstart;

comment on view ops.blocking_locks is 'Each session that waits for a lock, with each session that blocks it, the longest wait first.';
comment on column ops.blocking_locks.waiting_pid is 'The process that waits.';
comment on column ops.blocking_locks.waiting_application is 'Its application name, which for the API has the request id.';
comment on column ops.blocking_locks.waiting_query is 'Its statement.';
comment on column ops.blocking_locks.waited is 'How long it has waited for this lock.';
comment on column ops.blocking_locks.lock_mode is 'The mode that it asks for.';
comment on column ops.blocking_locks.locked is 'The table, or else the kind of lock. A wait for a row shows as transactionid.';
comment on column ops.blocking_locks.blocking_pid is 'The process in its way, or 0 for a prepared transaction.';
comment on column ops.blocking_locks.blocking_role is 'The login of that process.';
comment on column ops.blocking_locks.blocking_application is 'Its application name.';
comment on column ops.blocking_locks.blocking_state is 'Its state, such as idle in transaction.';
comment on column ops.blocking_locks.blocking_query is 'Its latest statement, which need not be the one that took the lock.';
comment on column ops.blocking_locks.blocking_since is 'When its transaction began.';
comment on column ops.blocking_locks.is_root is 'Whether the blocker waits for no lock itself, and so is the cause.';

create or replace view ops.slowest_calls as
with totals as (
    select
        substring(s.query, '/\*action=''([^'']+)''') as function_name,
        -- A search first prepares its request to the route engine. Count only the statement that gives the answer.
        sum(s.calls) filter (where s.query not like '%routing.plan\_%')::bigint as calls,
        sum(s.total_ms)::numeric as total_ms,
        max(s.longest_ms)::numeric as longest_ms
    from ops.call_statements() as s
    group by function_name
)

select
    t.function_name,
    t.calls,
    round(t.total_ms / nullif(t.calls, 0), 1) as mean_ms,
    round(t.longest_ms, 1) as longest_ms,
    round(t.total_ms) as total_ms
from totals as t
order by mean_ms desc nulls last;

comment on view ops.slowest_calls is 'The time that each API function has taken on this server, from pg_stat_statements, the slowest first.';
comment on column ops.slowest_calls.function_name is 'The function in schema api.';
comment on column ops.slowest_calls.calls is 'Its successful calls since the statistics were reset.';
comment on column ops.slowest_calls.mean_ms is 'Their mean time in PostgreSQL.';
comment on column ops.slowest_calls.longest_ms is 'The time of its longest statement.';
comment on column ops.slowest_calls.total_ms is 'The time of all calls together.';

grant select on ops.bloat, ops.blocking_locks, ops.slowest_calls to operator;
