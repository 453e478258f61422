create or replace function core.lock_concern() returns table (state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select
        case when a.xact_start < now() - core.threshold_time('lock_red_s') then 'red' else 'unknown' end,
        format(
            'The session %s of %s has locked %s.%s, so all work on it waits. Its transaction is %s old, and it is %s.',
            a.pid, a.usename, c.relnamespace::regnamespace, c.relname,
            core.format_duration(clock_timestamp() - a.xact_start), a.state
        ),
        format(
            'Unless it is a migration or a repair that must go on, run `select pg_terminate_backend(%s)` as a '
            'superuser, which rolls its work back.', a.pid
        )
    from pg_catalog.pg_locks as l
    inner join pg_catalog.pg_stat_activity as a on l.pid = a.pid
    inner join pg_catalog.pg_class as c on l.relation = c.oid
    where l.mode = 'AccessExclusiveLock' and l.granted and a.datname = current_database() and c.relpersistence <> 't'
    order by a.xact_start asc, c.relispartition asc, c.oid asc
    limit 1;
end
$$;

comment on function core.lock_concern() is
'Names the oldest transaction that keeps a table from being read, for ops.verdict.';
