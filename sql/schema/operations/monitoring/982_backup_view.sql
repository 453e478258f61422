create or replace view ops.backups as
select
    b.ended_at,
    v.state,
    v.says
from core.last_backup as b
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
        (3, b.ended_at is null, 'yellow', 'No backup is recorded yet. Run `saferoute backup`.'),
        (
            4, b.ended_at < now() - interval '2 days',
            'red', 'The newest backup is over two days old. Run `saferoute backup`.'
        ),
        (5, true, 'green', to_char(b.ended_at at time zone 'UTC', '"The newest is from" YYYY-MM-DD HH24:MI "UTC."'))
    ) as v (place, applies, state, says)
where v.applies
order by v.place
limit 1;
comment on view ops.backups is 'What the primary knows of its backups. `saferoute backup health` also examines their files.';
comment on column ops.backups.ended_at is 'When the newest recorded backup ended.';
comment on column ops.backups.state is 'One of red, yellow, green, or unknown if somebody else makes the backups.';
comment on column ops.backups.says is 'The reason for the state, and what to do.';
grant select on ops.backups to operator, saferoute_api;
