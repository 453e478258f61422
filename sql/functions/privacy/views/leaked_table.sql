create or replace function ops.leaked_table(p_view regclass) returns text
language plpgsql stable strict parallel safe security definer
set search_path = core, public, pg_temp
set jit = off
set plan_cache_mode = force_generic_plan
as $$
begin
    -- Follow the view down to its tables. `reader` is the role whose rights apply to an object. `definer` is the
    -- current user inside a security definer function. Null stands for the caller in both.
    return (
        with recursive uses (catalog, object, reader, definer, is_stored) as (
            select 'pg_class'::regclass, p_view::oid, null::oid, null::oid, false
            union
            select
                n.catalog,
                n.object,
                case when c.oid is null or o.is_invoker then d.definer else c.relowner end as reader,
                d.definer,
                u.is_stored or c.relkind is not distinct from 'm' as is_stored
            from uses as u
            left join pg_catalog.pg_class as c on u.catalog = 'pg_class'::regclass and u.object = c.oid
            left join pg_catalog.pg_proc as p on u.catalog = 'pg_proc'::regclass and u.object = p.oid
            left join lateral (
                select t.option_value::boolean as is_invoker from pg_options_to_table(c.reloptions) as t
                where t.option_name = 'security_invoker'
            ) as o on true
            cross join lateral (select case when p.prosecdef then p.proowner else u.definer end as definer) as d
            cross join lateral core.objects_used_by(u.catalog, u.object) as n
        )

        select min(core.qualified_name(u.object))
        from uses as u
        where u.catalog = 'pg_class'::regclass and core.is_personal_table(u.object) and case
            -- A materialized view shows the same rows to everybody.
            when u.is_stored then true
            -- This is the manual's form. Such a function chooses the rows of a DBA's table that has no policies.
            when u.reader = 'saferoute_api'::regrole and u.definer = u.reader then false
            when u.reader is not null then core.reads_every_row(u.reader, u.object)
            else exists (
                select from pg_catalog.pg_roles as r
                where pg_has_role('authenticator', r.oid, 'member') and r.rolname <> 'authenticator'
                    and core.reads_every_row(r.oid, u.object)
            )
        end
    );
end
$$;

comment on function ops.leaked_table(regclass) is
'Returns a table with personal data that a view reads past row-level security, or null if there is none. It follows '
'views, materialized views and a DBA''s functions. The API does not serve such a view.';
grant execute on function ops.leaked_table(regclass) to authenticator;
