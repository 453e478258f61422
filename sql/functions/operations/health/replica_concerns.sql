create or replace function core.replica_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    with replicas as materialized (select r.name, r.slot, r.findings from ops.replication_health as r)

    select 'replicas', f.state, format('%s: %s', r.name, f.says), f.remedy
    from replicas as r cross join jsonb_to_recordset(r.findings) as f (state text, says text, remedy text)
    union all
    select
        'replicas', 'yellow', 'No server follows the primary: if its disk is lost, so is all since the last backup.',
        'Run `saferoute replicas add`, or give your own database a standby.'
    where not exists (select from replicas)
    union all
    select
        'replicas', 'yellow',
        format('The logical slot %s has lost its WAL, so its subscriber gets no changes or erasures.', s.slot_name),
        format(
            'Run `select pg_drop_replication_slot(%L)` as a superuser in the database %s, and copy the subscriber''s '
            'data again.', s.slot_name, s.database
        )
    from pg_catalog.pg_replication_slots as s
    where s.slot_type = 'logical' and s.wal_status = 'lost'
    union all
    select
        'replicas', 'yellow',
        format('The slot %s loses its WAL with the next checkpoint, because its reader is far behind.', s.slot_name),
        'Let the reader catch up now, or raise max_slot_wal_keep_size.'
    from pg_catalog.pg_replication_slots as s
    where s.wal_status = 'unreserved' and not exists (select from replicas as r where r.slot = s.slot_name);
end
$$;

comment on function core.replica_concerns() is
'Lists what is wrong with the replicas, and with the slots of other readers of WAL, for ops.verdict.';
