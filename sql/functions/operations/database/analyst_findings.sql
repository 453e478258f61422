create or replace function core.analyst_findings() returns table (level text, says text)
language sql stable security invoker
set search_path = core, public, pg_temp
as $$
with recursive uses (source, reader) as materialized (
    select i.inhparent, i.inhrelid from pg_catalog.pg_inherits as i
    union
    select d.refobjid, w.ev_class
    from pg_catalog.pg_rewrite as w
    inner join pg_catalog.pg_depend as d on d.classid = 'pg_rewrite'::regclass and d.objid = w.oid
    where d.refclassid = 'pg_class'::regclass
),

personal (relation) as (
    select d.relation::oid from core.user_data as d
    union
    select u.reader from personal as p inner join uses as u on u.source = p.relation
)

select 'warning', format(
    'the analyst %I can read people''s rows in %s%s. Revoke that right, unless the rows are anonymous',
    r.rolname, min(core.qualified_name(p.relation)), ' and ' || nullif(count(*) - 1, 0) || ' more'
)
from pg_catalog.pg_roles as r
inner join personal as p on has_any_column_privilege(r.oid, p.relation, 'select')
where pg_has_role(r.oid, 'analyst', 'member') and not pg_has_role(r.oid, 'saferoute_owner', 'member')
group by r.rolname
$$;

comment on function core.analyst_findings() is
'Returns the analysts who may read a table with personal data, one of its partitions, or a view that builds on one.';
