-- The allowed and the used number of connections to this server, by role.
create or replace view ops.connection_budget as
with bounds as (
    select
        current_setting('max_connections')::integer as most,
        current_setting('superuser_reserved_connections')::integer
        -- reserved_connections does not exist before PostgreSQL 16. Use 0 in that case.
        + coalesce(current_setting('reserved_connections', true), '0')::integer as reserved
),

-- Replication connections are not counted, because max_wal_senders limits them separately.
open as (
    select
        r.rolname,
        r.rolsuper,
        count(*)::integer as used
    from pg_catalog.pg_stat_activity as a
    inner join pg_catalog.pg_roles as r on a.usesysid = r.oid
    where a.backend_type = 'client backend'
    group by r.rolname, r.rolsuper
),

shares as (
    select
        1 as place,
        r.rolname::text as consumer,
        nullif(r.rolconnlimit, -1) as allowed,
        o.used
    from pg_catalog.pg_roles as r
    left join open as o on r.rolname = o.rolname
    where r.rolname in ('worker', 'saferoute_owner', 'operator')
    union all
    select
        2 as place,
        'superusers' as consumer,
        b.reserved as allowed,
        sum(o.used)::integer as used
    from bounds as b
    left join open as o on o.rolsuper
    group by b.reserved
    union all
    select
        3 as place,
        'others' as consumer,
        null as allowed,
        sum(o.used)::integer as used
    from open as o
    where not o.rolsuper and o.rolname not in ('authenticator', 'worker', 'saferoute_owner', 'operator')
)

select
    s.consumer,
    s.allowed,
    coalesce(s.used, 0) as used
from (
    select
        0 as place,
        'authenticator' as consumer,
        b.most - (select sum(s.allowed) from shares as s)::integer as allowed,
        o.used
    from bounds as b
    left join open as o on o.rolname = 'authenticator'
    union all
    select * from shares
    union all
    select
        4 as place,
        'everybody' as consumer,
        b.most as allowed,
        (select sum(o.used)::integer from open as o) as used
    from bounds as b
) as s
order by s.place, s.consumer;

comment on view ops.connection_budget is 'Connections to this server, allowed and used. Do not set SAFEROUTE_DATABASE_CONNECTIONS higher than the number allowed for authenticator, the API''s role.';
comment on column ops.connection_budget.consumer is 'A role name, superusers, others (all remaining roles) or everybody (the total).';
comment on column ops.connection_budget.allowed is 'The connection limit, or null if there is none. For a role it is its CONNECTION LIMIT, which ALTER ROLE changes. For superusers it is the number of reserved connections. For authenticator it is what remains of max_connections after subtracting the limits of the other roles and of superusers.';
comment on column ops.connection_budget.used is 'Connections that are open now. Superusers may have more than is reserved for them.';
grant select on ops.connection_budget to operator;
