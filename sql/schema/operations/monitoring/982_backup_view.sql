create or replace view ops.backup_findings as
with readings as (
    select
        b.ended_at,
        b.failure,
        b.read_at,
        b.faults,
        b.full_ended_at,
        b.verified_at,
        b.verification_failure,
        b.verification_failing_since,
        b.verification_failed_at,
        b.place,
        b.free_bytes,
        b.full_bytes,
        b.waiting_wal_files,
        b.mirrored_at,
        a.last_failed_wal,
        coalesce(b.examined_at, pg_postmaster_start_time()) as looked_at,
        current_setting('archive_command') like '%--stanza=saferoute %' as is_archiving,
        coalesce(b.read_at > now() - core.threshold_time('backup_examination_unknown_s'), false) as is_read,
        coalesce(a.last_failed_time > coalesce(a.last_archived_time, '-infinity'), false) as is_archiving_failing,
        b.ended_at < now() - core.threshold_time('backup_red_s') as is_old,
        b.faults ?| '{future,all_future}' as has_future,
        -- A doubt that lasts asks for one full backup a day, because more would fill the disk.
        coalesce(b.full_ended_at > now() - interval '1 day', false) as has_new_full,
        case
            when pg_is_in_recovery() then false
            else lower(left(pg_walfile_name(pg_current_wal_lsn()), 8)) <> lpad(to_hex(b.timeline), 8, '0')
        end as lacks_own_backup
    from core.last_backup as b
    cross join pg_catalog.pg_stat_archiver as a
),

-- In these sentences, %s is the fault's detail.
faults (place, fault, says, remedy, actions) as (
    values
    (
        10, 'unreadable', 'The backups cannot be examined: %s.',
        'Mend that, and run `saferoute backup health`.', '{blocked}'::text[]
    ),
    (11, 'missing_folder', '%s does not exist.', 'Mount it again, or create it.', '{blocked}'),
    (
        12, 'other_database', '%s belongs to another database.',
        'If PostgreSQL was just upgraded, run `saferoute backup`. Otherwise send this server''s backups to an empty '
        'place, with `saferoute stack up --backup-to PLACE`.', '{blocked}'
    ),
    (
        13, 'shared',
        '%s is also used by a server that was restored from it, so a restore may bring back that server''s data.',
        'Send this server''s backups to an empty place, with `saferoute stack up --backup-to PLACE`.', '{blocked}'
    ),
    -- A repository that was never prepared may be the empty folder below a lost mount.
    (
        14, 'unprepared', 'There is no backup. %s is not prepared for this database.',
        'If it should contain backups, check that it is mounted. Otherwise run `saferoute backup`.', '{blocked}'
    ),
    (15, 'no_backup', 'There is no backup.', 'Run `saferoute backup`.', '{backup}'),
    (16, 'all_damaged', 'Every backup is damaged or deleted.', 'Run `saferoute backup`.', '{backup}'),
    (
        17, 'damaged_pages', 'The newest backup contains damaged pages.',
        'Check the database''s disk. If an older backup is whole, `saferoute restore --to latest` rebuilds the pages '
        'from it, but interrupts the service. Then run `saferoute backup --full`.', '{futile}'
    ),
    (18, 'gap', '%s.', 'Run `saferoute backup`.', '{backup}'),
    (
        19, 'new_damage', 'The verification has found damage in %s.',
        'Check the backups'' disk, and run `saferoute backup --full`.', '{full}'
    ),
    (
        20, 'future', 'The backup %s is dated in the future.',
        'Check this machine''s clock. If it is right, run `saferoute backup --full`.', '{full}'
    ),
    (
        21, 'all_future', 'The backup %s is dated in the future, like every full backup.',
        'This machine''s clock is probably behind, so correct it. If it is right, move all files of the backup '
        'repository elsewhere, and then run `saferoute backup`.', '{blocked}'
    ),
    (
        22, 'passphrase',
        'SAFEROUTE_BACKUP_PASSPHRASE is not the passphrase in %s, so a copy of the settings cannot restore a backup.',
        'Put that one back, or run `saferoute backup --new-passphrase`.', '{}'
    )
),

findings as (
    select
        f.place,
        'red' as state,
        format(f.says, r.faults ->> f.fault) as says,
        f.remedy,
        f.actions
    from readings as r
    inner join faults as f on r.faults ? f.fault
    union all
    select
        v.place,
        v.state,
        v.says,
        v.remedy,
        v.actions
    from readings as r
    cross join
        lateral (
            values
            (
                1, not r.is_archiving, 'red', 'The primary archives no WAL, so new changes are not backed up.',
                'Remove your own archive_mode and archive_command, if any, and restart PostgreSQL.', '{blocked}'::text[]
            ),
            (
                2, r.is_archiving_failing, 'red',
                format('WAL %s could not be archived, so new changes are not backed up.', r.last_failed_wal),
                'The backup destination may be full or unreachable. See PostgreSQL''s log.', '{blocked}'
            ),
            (
                30, r.failure is not null and not r.has_future, 'red',
                format('The last attempt to back up failed (%s).', r.failure), 'Run `saferoute backup`.', '{backup}'
            ),
            (
                31, r.is_old, 'red',
                format('The newest backup is %s days old.', round(extract(epoch from now() - r.ended_at) / 86400, 1)),
                'Run `saferoute backup`.', '{overdue}'
            ),
            (
                32, r.verification_failure is not null, 'red',
                format('The verification failed, so the backups may be useless (%s).', r.verification_failure),
                'Check the backups'' disk, and run `saferoute backup --full`.',
                case
                    when not r.has_new_full or r.full_ended_at < r.verification_failing_since then '{full}'::text[]
                    when r.verification_failed_at < now() - interval '1 hour' then '{verify}'
                    else '{}'
                end
            ),
            (
                33,
                r.verification_failure is null and not r.has_future and now() - r.verified_at
                not between interval '-1 minute' and core.threshold_time('backup_verification_red_s'),
                'red', 'The nightly verification of the backups is overdue.', 'Run `saferoute backup`.',
                case when r.has_new_full then '{verify}'::text[] else '{full,verify}' end
            ),
            -- pgBackRest deletes old backups only after a new one is complete, so their space does not count.
            (
                34, r.free_bytes < r.full_bytes * greatest(1, core.threshold('backup_room_yellow_backups')),
                case when r.free_bytes < r.full_bytes then 'red' else 'yellow' end,
                format(
                    '%s has %s MB free. The next full backup needs about %s MB and %s.',
                    r.place, round(r.free_bytes / 1e6, 1), round(r.full_bytes / 1e6, 1),
                    case when r.free_bytes < r.full_bytes then 'will not fit' else 'fits, but leaves little room' end
                ),
                'Make room, lower SAFEROUTE_BACKUP_DAYS, or move to a larger disk with '
                '`saferoute stack up --backup-to PLACE`.', '{}'
            ),
            (
                35, r.mirrored_at < r.read_at - core.threshold_time('backup_mirror_red_s'), 'red',
                'The copy on the other machine ' || coalesce(
                    to_char(r.mirrored_at at time zone 'UTC', '"is from" YYYY-MM-DD HH24:MI "UTC."'),
                    'has not been made.'
                ),
                '`saferoute stack logs mirror` says why. The copy is tried every minute. If that machine is gone, run '
                '`saferoute stack up --backup-to PLACE`.', '{}'
            ),
            (
                40, r.looked_at < now() - core.threshold_time('backup_examination_unknown_s'),
                case when r.lacks_own_backup or r.ended_at is null then 'red' else 'unknown' end,
                'The platform has not examined the backups since '
                || to_char(r.looked_at at time zone 'UTC', 'YYYY-MM-DD HH24:MI "UTC."'),
                'Unless a backup is running, check the bulk worker, or in a cluster the unit saferoute-backup-watcher. '
                'Then run `saferoute backup --due`.', '{}'
            ),
            (
                41, not r.is_archiving_failing and r.waiting_wal_files >= core.threshold('backup_wal_yellow_files'),
                'yellow', format('%s WAL files are not backed up yet.', r.waiting_wal_files),
                'The backup destination is slow, or does not answer. Mend that, and run `saferoute backup health`.',
                '{}'
            ),
            (
                42, r.ended_at is null and r.faults = '{}', 'yellow', 'No backup is recorded yet.',
                'Run `saferoute backup`.', '{}'
            ),
            -- A new primary does not archive what the old one had left waiting.
            (
                43, r.lacks_own_backup, 'yellow',
                'This server has become the primary, and its first backup is not finished.',
                'Wait for it, or run `saferoute backup`.', '{promoted}'
            )
        ) as v (place, applies, state, says, remedy, actions)
    where v.applies
)

select
    f.place,
    f.state,
    f.says,
    f.remedy,
    f.actions
from findings as f
cross join readings as r
where r.is_archiving or r.is_read
union all
select
    0,
    'unknown',
    'Safe Route does not back up this server.',
    'Have your provider or DBA turn backups on, and test a restore.',
    '{foreign}'
from readings as r
where not (r.is_archiving or r.is_read);
comment on view ops.backup_findings is 'Everything that is wrong with the backups. It has no rows if they are green.';
comment on column ops.backup_findings.place is 'Orders findings of the same state, with causes before their effects.';
comment on column ops.backup_findings.state is 'Red if some moment cannot be restored, now or soon; yellow or unknown.';
comment on column ops.backup_findings.says is 'What has happened.';
comment on column ops.backup_findings.remedy is 'What to do.';
comment on column ops.backup_findings.actions is
'What the platform does by itself: a backup (also for overdue and promoted), a full one, or verify. With blocked, '
'no backup can succeed. With futile, the next would have the same fault. With foreign, somebody else makes them.';
grant select on ops.backup_findings to operator, saferoute_api;

create or replace view ops.backups as
with findings as (
    select
        f.place,
        f.state,
        f.says,
        f.remedy,
        f.actions
    from ops.backup_findings as f
),

worst as (
    select
        f.state,
        concat_ws(' ', f.says, f.remedy) as says
    from findings as f
    order by core.severity(f.state) desc, f.place
    limit 1
),

wanted as (
    select coalesce(array_agg(a.action), '{}') as actions
    from findings as f
    cross join unnest(f.actions) as a (action)
)

select
    b.ended_at,
    coalesce(w.state, 'green') as state,
    coalesce(w.says, to_char(b.ended_at at time zone 'UTC', '"The newest is from" YYYY-MM-DD HH24:MI "UTC."')) as says,
    -- Act soon after a promotion, and see soon that a problem is over. But each attempt to back up
    -- forces a checkpoint, so wait longer after other failures.
    not a.actions && '{foreign}'
    and now() - coalesce(b.examined_at, pg_postmaster_start_time()) not between interval '-1 minute' and case
        when a.actions && '{promoted}' or (w.state is not null and b.failure is null) then interval '30 seconds'
        else interval '5 minutes'
    end as is_due,
    case
        when a.actions && '{blocked}' then null
        when a.actions && '{full}' then 'full'
        when a.actions && '{overdue,promoted}' then 'any'
        when a.actions && '{backup}' and not a.actions && '{futile}' then 'any'
    end as needed_backup,
    a.actions && '{verify}' and not a.actions && '{blocked}' as needs_verification
from core.last_backup as b
cross join wanted as a
left join worst as w on true;
comment on view ops.backups is 'The verdict on the backups. `saferoute backup health` takes new readings first.';
comment on column ops.backups.ended_at is 'When the newest recorded backup ended.';
comment on column ops.backups.state is
'One of red, yellow, green, or unknown if the readings are old or somebody else makes the backups.';
comment on column ops.backups.says is 'The worst of ops.backup_findings, and what to do.';
comment on column ops.backups.is_due is 'Whether it is time to run `saferoute backup --due`.';
comment on column ops.backups.needed_backup is 'The kind of backup that it then makes: full, any, or null for none.';
comment on column ops.backups.needs_verification is 'Whether it then verifies the backups.';
grant select on ops.backups to operator, saferoute_api;
