-- Guards that need the administrator's rights. Each is skipped if we lack them, and core.open_doors then gives
-- `saferoute check` the statement that a superuser must run.

-- These functions of PostGIS read a table's statistics or index without checking the caller's rights. They would tell
-- an analyst where crimes were, to a few metres. The planner does not need the privilege.
do $$
declare
    v_function regprocedure;
begin
    for v_function in
        select p.oid from pg_catalog.pg_proc as p
        where p.pronamespace = 'public'::regnamespace and pg_has_role(p.proowner, 'usage')
            and p.proname ~ '^(st_estimated_?extent|_postgis_(stats|selectivity|join_selectivity|index_extent))$'
    loop
        execute format('revoke execute on function %s from public', v_function);
        execute format('grant execute on function %s to saferoute_owner, pg_read_all_data', v_function);
    end loop;
end
$$;

-- The functions of the event triggers stand in public and belong to the admin, because they run with the rights of
-- whoever changes the schema. Some providers allow event triggers without a superuser, so we always try.
do $guards$
declare
    v_function regprocedure;
begin
    -- PostgreSQL lets everybody execute a new function, which in schema api means without a token. Default privileges
    -- cannot change that for one schema, and for all schemas they would close the functions of later extensions too.
    create or replace function public.saferoute_require_grant() returns event_trigger
    language plpgsql volatile security invoker
    set search_path = pg_catalog, pg_temp
    as $$
    declare
        v_function regprocedure;
    begin
        for v_function in
            select p.oid
            from pg_event_trigger_ddl_commands() as c
            inner join pg_proc as p on c.classid = 'pg_proc'::regclass and p.oid = c.objid
            left join pg_default_acl as d
                on (d.defaclrole, d.defaclnamespace, d.defaclobjtype) = (p.proowner, p.pronamespace, 'f')
            where c.schema_name = 'api' and has_function_privilege('public', p.oid, 'execute')
                -- Leave the function open if somebody has chosen so, by a grant or by the schema's default privileges.
                and (p.proacl is null or d.oid is not null)
                and not exists (select from aclexplode(d.defaclacl) as a where a.grantee = 0)
        loop
            execute format('revoke execute on routine %s from public', v_function);
            raise notice 'Apps can call % only after a grant', v_function
            using hint = format('For signed-in people: grant execute on function %s to authenticated', v_function);
        end loop;
    end
    $$;

    create or replace function public.saferoute_guard_retention() returns event_trigger
    language plpgsql volatile security invoker
    set search_path = pg_catalog, pg_temp
    as $$
    declare
        v_callers text;
    begin
        get diagnostics v_callers = pg_context;
        if v_callers like '%drop_partition_time(%' and pg_has_role('saferoute_owner', 'usage') then
            perform ops.prepare_retention();
        end if;
    end
    $$;

    -- PostgreSQL accepts a row filter or a list of columns that then makes every update of the table fail.
    create or replace function public.saferoute_guard_publications() returns event_trigger
    language plpgsql volatile security invoker
    set search_path = pg_catalog, pg_temp
    as $$
    declare
        v_reasons text;
    begin
        if pg_has_role('saferoute_owner', 'usage') then
            select string_agg(w.reason, '; ') into v_reasons from ops.refused_writes() as w where not w.is_own;
        end if;
        if v_reasons is not null then
            raise invalid_object_definition using
                message = 'With this publication, calls to Safe Route would fail', detail = v_reasons,
                hint = 'Filter only by the primary key and list its columns, or use publish = ''insert''.';
        end if;
    end
    $$;

    -- An operator's existing functions keep working, also when they are replaced. `saferoute check` names them.
    for v_function in
        select p.oid from pg_catalog.pg_proc as p where p.pronamespace = to_regnamespace('api') and p.proacl is null
    loop
        execute format('grant execute on routine %s to public', v_function);
    end loop;

    drop event trigger if exists saferoute_require_grant;
    create event trigger saferoute_require_grant on ddl_command_end
    when tag in ('CREATE FUNCTION', 'ALTER FUNCTION', 'ALTER ROUTINE')
    execute function public.saferoute_require_grant();
    comment on event trigger saferoute_require_grant is 'Makes a new function in schema api need an explicit grant.';

    drop event trigger if exists saferoute_guard_retention;
    create event trigger saferoute_guard_retention on ddl_command_start
    when tag in ('DROP TABLE', 'ALTER TABLE')
    execute function public.saferoute_guard_retention();
    comment on event trigger saferoute_guard_retention is 'Protects alerts if pg_partman''s retention is run by hand.';

    drop event trigger if exists saferoute_guard_publications;
    create event trigger saferoute_guard_publications on ddl_command_end
    when tag in ('CREATE PUBLICATION', 'ALTER PUBLICATION')
    execute function public.saferoute_guard_publications();
    comment on event trigger saferoute_guard_publications is 'Refuses a publication that would stop updates.';
exception when insufficient_privilege or feature_not_supported then
    if not exists (select from pg_catalog.pg_event_trigger as t where t.evtname = 'saferoute_require_grant') then
        alter default privileges revoke execute on functions from public;
    end if;
end
$guards$;
