create or replace function core.keep_decisions_for_backups(p_oldest_backup interval) returns void
language sql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.retentions as r set kept_for = greatest(r.kept_for, p_oldest_backup)
where r.name = 'decisions'
$$;

comment on function core.keep_decisions_for_backups(interval) is
'Lengthens the retention of core.decisions to the greatest age that a backup can have. Otherwise a restore of that '
'backup could undo what people have decided since. It never shortens the retention, because older backups may remain.';
