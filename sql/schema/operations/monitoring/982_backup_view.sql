create or replace view ops.backups as
with noted as (
    select
        ended_at,
        failure,
        state,
        problems,
        coalesce(examined_at, pg_postmaster_start_time()) as examined_at,
        case
            when pg_is_in_recovery() then false
            else lower(left(pg_walfile_name(pg_current_wal_lsn()), 8)) <> lpad(to_hex(timeline), 8, '0')
        end as lacks_own_backup
    from core.last_backup
)

select
    b.ended_at,
    v.state,
    v.says,
    -- Act soon after a promotion, and see soon that a problem is over. But each attempt to back up
    -- forces a checkpoint, so wait longer after other failures.
    v.state <> 'unknown' and now() - b.examined_at not between interval '-1 minute' and case
        when b.lacks_own_backup or (v.state <> 'green' and b.failure is null) then interval '30 seconds'
        else interval '5 minutes'
    end as is_due
from noted as b
cross join pg_catalog.pg_stat_archiver as a
cross join
    lateral (
        values
        (
            1, current_setting('archive_command') not like '%--stanza=saferoute %',
            'unknown', 'Safe Route does not back up this server. Ask your provider or DBA.'
        ),
        (
            2, a.last_failed_time > coalesce(a.last_archived_time, '-infinity'),
            'red', 'WAL cannot be archived, so new changes are not backed up. Run `saferoute backup health`.'
        ),
        (3, b.state = 'red', 'red', b.problems),
        (4, b.failure is not null, 'red', format('The last attempt to back up failed (%s).', b.failure)),
        (
            5, b.ended_at < now() - interval '2 days',
            'red', 'The newest backup is over two days old. Run `saferoute backup`.'
        ),
        (
            5, b.ended_at > now() + interval '1 minute',
            'red', 'The newest backup is dated in the future. Check the clock, and run `saferoute backup health`.'
        ),
        (
            6, b.examined_at < now() - interval '1 hour',
            case when b.lacks_own_backup or b.ended_at is null then 'red' else 'yellow' end,
            'The backups have not been examined for an hour. Unless a backup is running, check the bulk worker, '
            'or in a cluster the unit saferoute-backup-watcher.'
        ),
        (7, b.ended_at is null, 'yellow', 'No backup is recorded yet. Run `saferoute backup`.'),
        (8, b.lacks_own_backup, 'yellow', 'This server has become the primary, and its first backup is not finished.'),
        (9, b.state = 'yellow', 'yellow', b.problems),
        (10, true, 'green', to_char(b.ended_at at time zone 'UTC', '"The newest is from" YYYY-MM-DD HH24:MI "UTC."'))
    ) as v (place, applies, state, says)
where v.applies
order by v.place
limit 1;
comment on view ops.backups is 'What the primary knows of its backups. `saferoute backup health` examines them afresh.';
comment on column ops.backups.ended_at is 'When the newest recorded backup ended.';
comment on column ops.backups.state is 'One of red, yellow, green, or unknown if somebody else makes the backups.';
comment on column ops.backups.says is 'The reason for the state, and what to do.';
comment on column ops.backups.is_due is 'Whether it is time to run `saferoute backup --due`.';
grant select on ops.backups to operator, saferoute_api;
