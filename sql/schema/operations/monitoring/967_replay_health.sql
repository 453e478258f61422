-- This server's own replay state. The view has one row on a standby, and none on a primary.
create or replace view ops.replay_health as
with replay as (
    select
        coalesce(nullif(current_setting('primary_slot_name'), ''), current_setting('cluster_name')) as name,
        l.lag_tolerant,
        p.timeline,
        r.sender_host || ':' || r.sender_port as upstream,
        coalesce(r.status, 'absent') as link,
        r.last_msg_receipt_time as last_heard_at,
        pg_wal_lsn_diff(greatest(pg_last_wal_receive_lsn(), p.lsn), p.lsn)::bigint as unreplayed_bytes,
        case
            when r.status is null then null
            when pg_last_wal_receive_lsn() <= p.lsn then interval '0'
            when pg_last_xact_replay_timestamp() < clock_timestamp() then clock_timestamp() - pg_last_xact_replay_timestamp()
        end as replay_lag,
        pg_last_xact_replay_timestamp() as shows_until,
        pg_get_wal_replay_pause_state() as replay,
        c.confl_tablespace,
        c.confl_lock,
        c.confl_snapshot,
        c.confl_bufferpin,
        c.confl_deadlock
    from ops.wal_position() as p
    cross join ops.replication_limits() as l
    left join pg_catalog.pg_stat_wal_receiver as r on true
    left join pg_catalog.pg_stat_database_conflicts as c on c.datname = current_database()
    where p.is_standby
),

judged as (
    select
        r.*,
        r.name = any(r.lag_tolerant) as is_lag_tolerant
    from replay as r
),

problems as (
    select
        max(p.severity) as severity,
        array_agg(p.sentence order by p.severity desc, p.sentence asc) as sentences
    from judged as j
    cross join
        lateral (
            values
            (
                case when j.is_lag_tolerant then 1 else 2 end, j.link <> 'streaming',
                'It receives nothing: the primary is down, cut off, or refuses it (the log of this server says).'
            ),
            (
                case when j.is_lag_tolerant then 1 else 2 end, j.replay <> 'not paused',
                'Replay is paused: select pg_wal_replay_resume() as a superuser goes on with it.'
            )
        ) as p (severity, applies, sentence)
    where p.applies
)

select
    j.name,
    case p.severity when 2 then 'red' when 1 then 'yellow' else 'green' end as state,
    coalesce(p.sentences, '{}') as problems,
    j.is_lag_tolerant,
    j.timeline,
    j.upstream,
    j.link,
    j.last_heard_at,
    j.replay,
    j.unreplayed_bytes,
    round(extract(epoch from j.replay_lag), 3) as replay_lag_s,
    j.shows_until,
    j.confl_tablespace as cancelled_by_tablespace,
    j.confl_lock as cancelled_by_lock,
    j.confl_snapshot as cancelled_by_snapshot,
    j.confl_bufferpin as cancelled_by_bufferpin,
    j.confl_deadlock as cancelled_by_deadlock
from judged as j
cross join problems as p;

comment on view ops.replay_health is 'The replay state of this standby. ops.replication_health shows the primary''s side.';
comment on column ops.replay_health.name is 'The standby''s name on the primary, which is the name of its slot, as in ops.replication_health.';
comment on column ops.replay_health.state is 'One of red (the data is stale or soon will be), yellow (needs attention) or green.';
comment on column ops.replay_health.problems is 'The problems, red before yellow, each with its remedy.';
comment on column ops.replay_health.is_lag_tolerant is 'Whether this standby is allowed to lag, as the analysts'' standby is (see ops.replication_limits).';
comment on column ops.replay_health.timeline is 'The timeline that is being replayed. Each promotion increases it by one. A standby on an older timeline than the primary is not following it.';
comment on column ops.replay_health.upstream is 'The server from which this standby streams, as host:port; null if it is not streaming.';
comment on column ops.replay_health.link is 'The state of the WAL receiver, such as streaming, starting or waiting, or absent if there is none.';
comment on column ops.replay_health.last_heard_at is 'When the last message from the upstream server arrived, by this server''s clock.';
comment on column ops.replay_health.replay is 'The pause state of replay: not paused, pause requested or paused (pg_wal_replay_pause).';
comment on column ops.replay_health.unreplayed_bytes is 'Bytes of WAL that have been received but not yet replayed.';
comment on column ops.replay_health.replay_lag_s is 'An upper bound on the lag: the seconds from the last replayed commit, by the primary''s clock, until now, by this server''s clock. It is 0 if all received WAL has been replayed. It is null if nothing is being received, or no commit has been replayed since start-up. It overstates the lag after an idle time: after an hour without writes, it briefly shows an hour while the next write is replayed. ops.replication_health has the exact lag.';
comment on column ops.replay_health.shows_until is 'When the last replayed commit was made, by the primary''s clock. It does not advance without writes.';
comment on column ops.replay_health.cancelled_by_tablespace is 'The number of queries in this database that replay has cancelled because a tablespace was dropped. Like the following columns, it counts since the statistics were reset.';
comment on column ops.replay_health.cancelled_by_lock is 'The number of queries cancelled because a table was altered, detached or dropped.';
comment on column ops.replay_health.cancelled_by_snapshot is 'The number of queries cancelled because rows that they might still need were vacuumed.';
comment on column ops.replay_health.cancelled_by_bufferpin is 'The number of queries cancelled because they had pinned a page that vacuum needed to clean.';
comment on column ops.replay_health.cancelled_by_deadlock is 'The number of queries cancelled because of a deadlock with replay.';
grant select on ops.replay_health to operator;
