create or replace function core.reads_every_row(p_role oid, p_table regclass) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select has_any_column_privilege(p_role, c.oid, 'select') and (
    not c.relrowsecurity
    or r.rolsuper
    or r.rolbypassrls
    or (pg_has_role(p_role, c.relowner, 'usage') and not c.relforcerowsecurity)
    or exists (
        select
        from pg_catalog.pg_policy as p cross join unnest(p.polroles) as g (grantee)
        where p.polrelid = c.oid and p.polpermissive and p.polcmd in ('r', '*')
            and case when g.grantee = 0 then true else pg_has_role(p_role, g.grantee, 'usage') end
            -- These roles act for everybody, whatever else their policies ask of a row.
            and (
                g.grantee = any('{saferoute_auth,saferoute_ingest,saferoute_live,saferoute_tasks}'::regrole[])
                or pg_get_expr(p.polqual, p.polrelid) = 'true'
            )
    )
)
from pg_catalog.pg_class as c cross join pg_catalog.pg_roles as r
where c.oid = p_table and r.oid = p_role
$$;

comment on function core.reads_every_row(oid, regclass) is
'Returns whether a role may read a table, and row-level security does not confine it to the rows of the caller.';
