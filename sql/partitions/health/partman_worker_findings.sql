create or replace function core.partman_worker_findings() returns table (level text, says text)
language sql stable security invoker
set search_path = core, public, pg_temp
as $$
select 'warning', format(
    'the background worker of pg_partman has no lock timeout of its own, and an SOS queues behind its locks. Run '
    '`alter role %I in database %I set lock_timeout = ''200ms''`', r.rolname, d.datname
)
-- pg_settings has this row only if the worker's library is loaded.
from pg_catalog.pg_settings as w
inner join pg_catalog.pg_database as d on d.datname = current_database()
inner join pg_catalog.pg_roles as r on r.rolname = current_setting('pg_partman_bgw.role', true)
left join lateral (
    select c.entry
    from pg_catalog.pg_db_role_setting as s cross join lateral unnest(s.setconfig) as c (entry)
    where s.setrole in (r.oid, 0) and s.setdatabase in (d.oid, 0) and starts_with(c.entry, 'lock_timeout=')
    order by s.setrole desc, s.setdatabase desc
    limit 1
) as t on true
where w.name = 'pg_partman_bgw.dbname' and coalesce(t.entry, '') !~ '[1-9]'
    and d.datname in (select btrim(n.name, ' "') from string_to_table(w.setting, ',') as n (name))
$$;

comment on function core.partman_worker_findings() is
'Returns a warning if pg_partman''s background worker maintains this database, and neither its role nor the database '
'has a lock timeout. We cannot see the value in postgresql.conf, because our sessions override it.';
