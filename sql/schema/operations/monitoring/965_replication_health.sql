-- The standbys of this server. A disconnected standby still has a replication slot, which retains WAL for it.
create or replace view ops.replication_health as
with links as (
    select
        n.name,
        n.name = any(l.lag_tolerant) as is_lag_tolerant,
        l.max_replay_lag_s,
        r.client_addr as address,
        coalesce(r.state, case when s.active then 'backup' else 'absent' end) collate "default" as link,
        r.sync_state,
        r.backend_start as connected_at,
        clock_timestamp() - r.reply_time as silence,
        pg_wal_lsn_diff(e.lsn, r.sent_lsn)::bigint as unsent_bytes,
        pg_wal_lsn_diff(e.lsn, r.flush_lsn)::bigint as unflushed_bytes,
        pg_wal_lsn_diff(e.lsn, r.replay_lsn)::bigint as unreplayed_bytes,
        -- Report a lag of 0 for a standby that has caught up, because PostgreSQL then resets its lag to null.
        coalesce(r.flush_lag, case when r.flush_lsn >= e.lsn then interval '0' end) as flush_lag,
        coalesce(r.replay_lag, case when r.replay_lsn >= e.lsn then interval '0' end) as replay_lag,
        s.slot_name::text collate "default" as slot,
        pg_wal_lsn_diff(e.lsn, s.restart_lsn)::bigint as retained_bytes,
        s.safe_wal_size as spare_bytes,
        s.wal_status
    from pg_catalog.pg_stat_replication as r
    inner join ops.standbys() as b on r.pid = b.pid
    full join (
        select p.* from pg_catalog.pg_replication_slots as p
        where p.slot_type = 'physical' and case
            -- On a standby, inactive slots are only Patroni's copies of the primary's slots.
            when not p.active then not pg_is_in_recovery()
            when p.active_pid in (select x.pid from ops.standbys() as x) then true
            -- The slot of a reader of WAL is no standby's, unless the reader is copying a new replica.
            else ops.is_under_way('replica ' || p.slot_name)
        end
    ) as s on r.pid = s.active_pid
    cross join ops.replication_limits() as l
    cross join lateral (select coalesce(r.application_name, s.slot_name::text) collate "default" as name) as n
    cross join lateral (
        select case when pg_is_in_recovery() then pg_last_wal_receive_lsn() else pg_current_wal_lsn() end as lsn
    ) as e
),

problems as (
    select
        l.name,
        l.slot,
        max(p.severity) as severity,
        array_agg(p.says || ' ' || p.remedy order by p.severity desc, p.says asc) as sentences,
        jsonb_agg(jsonb_build_object(
            'state', case p.severity when 2 then 'red' else 'yellow' end, 'says', p.says, 'remedy', p.remedy
        )) as findings
    from links as l
    cross join
        format(
            'Run `saferoute stack up --no-restart`, or in a cluster `saferoute replicas add %1$s`. '
            'If it is gone for good, run '
            '`saferoute replicas remove %1$s`, or on your own database `select pg_drop_replication_slot(%2$L)`.',
            l.name, l.slot
        ) as g (restart)
    cross join
        lateral (
            values
            (
                2, l.wal_status = 'lost',
                'The WAL it lacks is gone from this server, so the standby must be rebuilt.', g.restart
            ),
            (
                2, l.wal_status = 'unreserved',
                'The WAL it lacks goes with the next checkpoint.',
                'Let it catch up now, or raise max_slot_wal_keep_size.'
            ),
            (
                case when l.is_lag_tolerant then 1 else 2 end,
                l.link = 'absent' and l.wal_status is distinct from 'lost',
                'It does not stream: it is down, cut off, or may not sign in (its log says). '
                || 'This server keeps WAL for it.', g.restart
            ),
            (
                case when l.is_lag_tolerant then 1 else 2 end,
                l.unflushed_bytes > 0 and l.silence > core.threshold_time('replica_silent_red_s'),
                format('It has not answered for %s s: it is frozen or cut off.', round(extract(epoch from l.silence))),
                'Check its host and its network.'
            ),
            (
                1, l.link in ('startup', 'catchup'),
                'It is catching up with what was written while it was away.', 'Wait for it.'
            ),
            (
                2, not l.is_lag_tolerant and l.replay_lag > make_interval(secs => l.max_replay_lag_s),
                format(
                    'It shows changes %s s late, more than %s.',
                    round(extract(epoch from l.replay_lag)), l.max_replay_lag_s
                ),
                'If its replay is paused, run `select pg_wal_replay_resume()` there as a superuser. Otherwise look '
                || 'there for long reads or a busy disk.'
            )
        ) as p (severity, applies, says, remedy)
    where case when p.applies then not ops.is_under_way('replica ' || l.name) end
    group by l.name, l.slot
)

select
    l.name,
    case p.severity when 2 then 'red' when 1 then 'yellow' else 'green' end as state,
    coalesce(p.sentences, '{}') as problems,
    l.is_lag_tolerant,
    l.address,
    l.link,
    l.sync_state,
    l.connected_at,
    l.unsent_bytes,
    l.unflushed_bytes,
    l.unreplayed_bytes,
    round(extract(epoch from l.flush_lag), 3) as flush_lag_s,
    round(extract(epoch from l.replay_lag), 3) as replay_lag_s,
    l.slot,
    l.retained_bytes,
    l.spare_bytes,
    l.wal_status,
    coalesce(p.findings, '[]') as findings
from links as l
left join problems as p on l.name = p.name and l.slot is not distinct from p.slot;

comment on view ops.replication_health is 'The replication state of each standby of this server. On the primary it lists every standby, but no other reader of WAL (see ops.standbys). A replica that a command is adding, starting or removing has no problems. On a standby it lists only cascading standbys, which usually means none. ops.replay_health shows the standby''s side.';
comment on column ops.replication_health.name is 'The standby''s application name, which is also the name of its slot. If it is not streaming, this is the slot''s name.';
comment on column ops.replication_health.state is 'One of red (the standby is unusable or soon will be), yellow (needs attention) or green.';
comment on column ops.replication_health.problems is 'The problems, red before yellow, each with its remedy.';
comment on column ops.replication_health.is_lag_tolerant is 'Whether the standby is allowed to lag, as the analysts'' standby is (see ops.replication_limits).';
comment on column ops.replication_health.address is 'The standby''s IP address; null if it is disconnected or uses a Unix socket.';
comment on column ops.replication_health.link is 'The state of the connection: streaming, catchup (receiving WAL that it missed), startup, backup (a new replica is being copied), stopping, or absent (nothing streams from the slot).';
comment on column ops.replication_health.sync_state is 'Whether commits wait for the standby. One of sync (they do), quorum (they wait for a required number of the standbys in this state), potential (they would if a synchronous standby failed) or async (they do not). It is null if the standby is not streaming.';
comment on column ops.replication_health.connected_at is 'When the standby connected.';
comment on column ops.replication_health.unsent_bytes is 'Bytes of WAL that this server has written but not yet sent to the standby.';
comment on column ops.replication_health.unflushed_bytes is 'Bytes of WAL that the standby has not yet flushed to disk. A failover to this standby now would lose them, although no confirmed commit is lost if commits wait for this standby.';
comment on column ops.replication_health.unreplayed_bytes is 'Bytes of WAL that the standby has not yet replayed, and so does not show to readers.';
comment on column ops.replication_health.flush_lag_s is 'Seconds from a write on this server until the standby has flushed it, as last measured; 0 if it has caught up.';
comment on column ops.replication_health.replay_lag_s is 'Seconds from a write on this server until the standby has replayed it, as last measured; 0 if it has caught up. It grows while replay is paused.';
comment on column ops.replication_health.slot is 'The standby''s replication slot on this server, which retains WAL for it; null if it has none.';
comment on column ops.replication_health.retained_bytes is 'Bytes of WAL that the slot retains on this server''s disk.';
comment on column ops.replication_health.spare_bytes is 'Bytes of WAL that can still be written before the slot is invalidated (max_slot_wal_keep_size); null without a limit.';
comment on column ops.replication_health.wal_status is 'The state of the slot''s WAL: reserved, extended (more than max_wal_size), unreserved (about to be removed) or lost (removed, so the standby must be rebuilt).';
comment on column ops.replication_health.findings is 'The same problems, each with its state, says and remedy.';
grant select on ops.replication_health to operator;
