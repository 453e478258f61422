create or replace function ops.standbys() returns table (pid integer)
language sql stable parallel restricted security invoker
set search_path = pg_catalog, pg_temp
as $$
select r.pid
from pg_catalog.pg_stat_replication as r
where r.replay_lsn is not null and not exists (
    select from pg_catalog.pg_replication_slots as s
    where s.active_pid = r.pid and s.slot_type = 'logical'
)
$$;

comment on function ops.standbys() is
'Returns the WAL senders of pg_stat_replication that feed a standby, which is a server that replays our WAL. The '
'others feed readers of WAL: pg_receivewal and pg_basebackup replay nothing, and subscribers use a logical slot.';
grant execute on function ops.standbys() to operator;
