create or replace function core.session_findings() returns table (level text, says text)
language sql stable security invoker
set search_path = core, public, pg_temp
as $$
with defaults (who, name, setting) as (
    select coalesce(r.rolname, 'everybody'), split_part(c.entry, '=', 1), lower(split_part(c.entry, '=', 2))
    from pg_catalog.pg_db_role_setting as s
    cross join lateral unnest(s.setconfig) as c (entry)
    left join pg_catalog.pg_roles as r on r.oid = s.setrole
    left join pg_catalog.pg_database as d on d.oid = s.setdatabase
    where (s.setdatabase = 0 or d.datname = current_database())
        and (s.setrole = 0 or r.rolname in ('authenticator', 'worker', 'saferoute_owner'))
    union
    select 'everybody', s.name, s.reset_val from pg_catalog.pg_settings as s where s.source = 'configuration file'
)

select f.level, format('%s is %s for %s, so %s. Reset it', d.name, d.setting, d.who, f.consequence)
from defaults as d
inner join (values
    ('problem', 'default_transaction_read_only', '{off,false,no,0}', 'nothing is written, not even an SOS'),
    ('problem', 'session_replication_role', '{origin,local}', 'triggers and foreign keys do not work'),
    ('warning', 'transaction_timeout', '{0}', 'long imports and archives fail')
) as f (level, name, harmless, consequence) on f.name = d.name
where d.setting <> all(f.harmless::text[])
$$;

comment on function core.session_findings() is
'Returns the harmful session defaults that our sessions do not override, because that needs a superuser or a newer '
'PostgreSQL, or because a DBA may have stopped all writes on purpose.';
