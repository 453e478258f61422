create or replace function core.connection_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    with sessions as materialized (
        select a.usename, a.datname, a.application_name
        from pg_catalog.pg_stat_activity as a
        where a.backend_type = 'client backend'
    ),

    limits (owner, login, database, allowed, level, enlargement) as (
        select
            'The server', null::name, null::name,
            sum(case b.consumer when 'everybody' then b.allowed else -b.allowed end)::integer, 'red',
            'raise max_connections (docs/how-to/scale-out.md#more-connections)'
        from ops.connection_budget as b
        where b.consumer in ('everybody', 'superusers')
        union all
        select
            format('The database %I', d.datname), null, d.datname, d.datconnlimit, 'red',
            format('run `alter database %I connection limit %s`', d.datname, 2 * d.datconnlimit::bigint + 10)
        from pg_catalog.pg_database as d
        where d.datname = current_database() and d.datconnlimit >= 0
        union all
        select
            format('The role %I', r.rolname), r.rolname, null, r.rolconnlimit,
            -- No program logs in as these two.
            case when r.rolname in ('operator', 'analyst') then 'yellow' else 'red' end,
            format('run `alter role %I connection limit %s`', r.rolname, 2 * r.rolconnlimit::bigint + 10)
        from pg_catalog.pg_roles as r
        where r.rolname in ('authenticator', 'worker', 'saferoute_owner') and r.rolconnlimit >= 0
            -- A limit of 0 switches a login off.
            or r.rolname in ('operator', 'analyst') and r.rolconnlimit > 0
    ),

    counted as (
        select l.owner, s.*
        from limits as l
        inner join sessions as s
            on s.usename = coalesce(l.login, s.usename) and s.datname = coalesce(l.database, s.datname)
    )

    select
        'connections', l.level,
        format('%s has used up its %s connections, so new ones are refused.', l.owner, l.allowed) || coalesce(
            ' ' || g.held || ' of them belong to ' || g.usename || ', with the application name '
            || quote_literal(g.application_name) || '.', ''
        ),
        case
            when g.held is null then format('As a superuser, %s.', l.enlargement)
            else format(
                'If they are not needed, run `select pg_terminate_backend(pid) from pg_stat_activity where '
                'usename = %L and application_name = %L and pid <> pg_backend_pid()` as a superuser. Otherwise %s.',
                g.usename, g.application_name, l.enlargement
            )
        end
    from limits as l
    left join lateral (
        select c.usename, c.application_name, count(*) as held
        from counted as c
        where c.owner = l.owner and not core.is_program_session(c.usename, c.application_name)
        group by c.usename, c.application_name
        having count(*) > 1
        order by count(*) desc, c.usename asc, c.application_name asc
        limit 1
    ) as g on true
    where (select count(*) from counted as c where c.owner = l.owner) >= l.allowed;
end
$$;

comment on function core.connection_concerns() is
'Lists the used-up limits on connections, each with the largest group of sessions that are not our programs'', for '
'ops.verdict.';
