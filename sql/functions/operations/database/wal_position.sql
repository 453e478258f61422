create or replace function ops.wal_position(
    out is_standby boolean, out timeline integer, out lsn pg_lsn
) returns record
language plpgsql volatile parallel restricted security definer
set search_path = pg_catalog, pg_temp
as $$
begin
    is_standby := pg_is_in_recovery();
    if not is_standby then
        lsn := pg_current_wal_flush_lsn();
        timeline := ('x' || left(pg_walfile_name(lsn), 8))::bit(32)::integer;
        return;
    end if;
    lsn := pg_last_wal_replay_lsn();
    -- Find the timeline that this standby is replaying. Each of the three sources below may lag behind it, but is never
    -- ahead of it, so take the greatest. The WAL receiver cannot be ahead, because it requests a timeline only after
    -- replay has accepted it. If no receiver is running, the control file still has the timeline of the last restart
    -- point.
    timeline := greatest(
        (select r.received_tli from pg_stat_wal_receiver as r),
        (select c.timeline_id from pg_control_checkpoint() as c),
        (select c.min_recovery_end_timeline from pg_control_recovery() as c)
    );
end
$$;

comment on function ops.wal_position() is
'Returns this server''s timeline and WAL position: the flushed position on a primary, and the replayed position on a standby. It is SECURITY DEFINER because only members of pg_read_all_stats can see the WAL receiver''s timeline.';
grant execute on function ops.wal_position() to authenticator, operator;
