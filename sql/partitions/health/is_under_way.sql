create or replace function ops.is_under_way(p_work text) returns boolean
language sql stable strict parallel restricted security invoker
set search_path = pg_catalog, pg_temp
as $$
select exists(
    select
    from pg_catalog.pg_locks as l inner join pg_catalog.pg_stat_activity as a on l.pid = a.pid
    where l.locktype = 'advisory' and l.granted and l.objsubid = 1
        and (l.classid::bigint << 32 | l.objid::bigint) = hashtextextended('saferoute ' || p_work, 0)
        -- Replicas belong to the whole server, so their commands connect to the database postgres.
        and a.datname in (current_database(), 'postgres')
        -- Anybody can take an advisory lock, but must not silence a concern with it.
        and pg_has_role(a.usesysid, 'saferoute_owner', 'member')
)
$$;

comment on function ops.is_under_way(text) is
'Returns whether a command is at this work now, on this server. The work is "upkeep" for any maintenance of the '
'partitions, or "replica NAME" while that replica is added, started or removed. The command holds an advisory lock, '
'which ends with its connection.';
grant execute on function ops.is_under_way(text) to operator;
