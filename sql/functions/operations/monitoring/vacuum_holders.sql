create or replace function ops.vacuum_holders(p_duration interval default null, p_transactions integer default null)
returns table (holder text, transactions integer, since timestamptz, state text, says text, problem text, remedy text)
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
with sessions as (
    select a.*
    from pg_catalog.pg_stat_activity as a
    where
        a.backend_type <> 'parallel worker' and a.pid <> pg_backend_pid()
        and a.pid not in (select b.pid from ops.standbys() as b)
        -- Vacuum ignores other vacuums, and the readers of other databases.
        and a.pid not in (select v.pid from pg_catalog.pg_stat_progress_vacuum as v)
        and (a.backend_xid is not null or (a.backend_xmin is not null and a.datname = current_database()))
),

holders (holder, details, own_id, snapshot_id, since, remedy) as (
    select
        'process ' || s.pid as holder,
        concat_ws(', ', s.usename, nullif(s.application_name, ''), s.state) as details,
        s.backend_xid,
        s.backend_xmin,
        s.xact_start,
        format('Let it finish, or run `select pg_terminate_backend(%s)` as a superuser.', s.pid) as remedy
    from sessions as s
    union all
    select
        'prepared transaction ' || p.gid as holder,
        p.owner::text as details,
        p.transaction,
        null as snapshot_id,
        p.prepared,
        format('Commit it, or run `rollback prepared %L` in the database %s.', p.gid, p.database) as remedy
    from pg_catalog.pg_prepared_xacts as p
    union all
    select
        'standby ' || r.application_name as holder,
        host(r.client_addr) as details,
        null as own_id,
        coalesce(s.xmin, r.backend_xmin) as snapshot_id,
        null as since,
        'Run `select says from ops.vacuum_holders()` on that standby. If it names nothing, replay is behind.' as remedy
    from pg_catalog.pg_stat_replication as r
    inner join ops.standbys() as b on r.pid = b.pid
    left join pg_catalog.pg_replication_slots as s on r.pid = s.active_pid
    union all
    select
        'slot ' || s.slot_name as holder,
        s.slot_type,
        null as own_id,
        coalesce(s.xmin, s.catalog_xmin) as snapshot_id,
        null as since,
        format(
            'Let its standby or subscriber catch up. If that is gone for good, run '
            '`select pg_drop_replication_slot(%L)` as a superuser.', s.slot_name
        ) as remedy
    from pg_catalog.pg_replication_slots as s
    -- A slot that has lost its WAL holds nothing back.
    where (not s.active or s.slot_type = 'logical') and s.wal_status is distinct from 'lost'
),

aged as (
    select
        h.*,
        greatest(age(h.own_id), age(h.snapshot_id)) as transactions,
        clock_timestamp() - h.since as duration,
        -- Even a new snapshot reaches back to the oldest open writer. Only that writer is to blame.
        exists(select from holders as w where w.own_id = h.snapshot_id and w.holder <> h.holder) as is_bystander
    from holders as h
)

select
    a.holder,
    a.transactions,
    a.since,
    case
        when a.duration >= core.threshold_time('vacuum_held_red_s') then 'red'
        when a.transactions >= core.threshold('vacuum_held_red_transactions') then 'red'
        else 'yellow'
    end as state,
    p.problem || ' ' || a.remedy as says,
    p.problem,
    a.remedy
from aged as a
cross join
    lateral format(
        'The %s%s has held back vacuum for %s%s transactions, which slows the checks of walks.',
        a.holder, ' (' || a.details || ')', core.format_duration(a.duration) || ' and ', a.transactions
    ) as p (problem)
where
    a.duration >= coalesce(p_duration, core.threshold_time('vacuum_held_yellow_s'))
    or (
        a.transactions >= coalesce(p_transactions, core.threshold('vacuum_held_yellow_transactions'))
        and not a.is_bystander
    )
order by a.transactions desc, a.holder asc
$$;

comment on function ops.vacuum_holders(interval, integer) is
'Names each transaction, prepared transaction, standby and replication slot that has kept vacuum from removing dead '
'rows for p_duration or for p_transactions, which default to ops.thresholds. "says" is the problem with its remedy. '
'PostgreSQL records no time for standbys and slots.';
grant execute on function ops.vacuum_holders(interval, integer) to operator, saferoute_tasks;
