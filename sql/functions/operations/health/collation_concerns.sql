create or replace function core.collation_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    with collations (name, recorded, actual, refresh, forget) as (
        select
            'The database''s collation', d.datcollversion, pg_database_collation_actual_version(d.oid),
            format('alter database %I refresh collation version', d.datname),
            format('update pg_database set datcollversion = null where oid = %s', d.oid)
        from pg_catalog.pg_database as d
        where d.datname = current_database() and d.datcollversion is not null
        union all
        select
            format('The collation %I', c.collname), c.collversion, pg_collation_actual_version(c.oid),
            format('alter collation %I.%I refresh version', n.nspname, c.collname),
            format('update pg_collation set collversion = null where oid = %s', c.oid)
        from pg_catalog.pg_collation as c inner join pg_catalog.pg_namespace as n on c.collnamespace = n.oid
        -- Ask the library only about those in use, because a server knows hundreds.
        where c.collversion is not null and c.oid = any(array(
            select distinct u.refobjid from pg_catalog.pg_depend as u where u.refclassid = 'pg_collation'::regclass
        ))
    ),

    versions as materialized (select c.* from collations as c)

    select
        'collations', 'yellow',
        format(
            '%s has changed from version %s to %s, so indexes on text may miss rows.',
            v.name, v.recorded, coalesce(v.actual, 'none')
        ),
        format(
            'As a superuser, run `reindex database concurrently %I`, and then `%s`.', current_database(),
            -- PostgreSQL refuses to refresh a version if the library no longer has one.
            case when v.actual is null then v.forget else v.refresh end
        )
    from versions as v
    where v.actual is distinct from v.recorded;
end
$$;

comment on function core.collation_concerns() is
'Lists the collations whose library has changed since the indexes were built, for ops.verdict.';
