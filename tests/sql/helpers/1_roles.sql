-- Helpers that act as a caller, and that list what a role may do. The files of this folder are installed in the order of
-- their numbers.

create schema tests;
grant usage on schema tests to public;

create function tests.authenticate_as(p_user_id uuid) returns void
language sql volatile
as $$
select
    set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', p_user_id)::text, true),
    set_config('role', 'authenticated', true)
$$;

create function tests.call_anonymously() returns void
language sql volatile
as $$
select set_config('request.jwt.claims', '{"role":"web_anon"}', true), set_config('role', 'web_anon', true)
$$;

-- The next four functions read a role's privileges from the catalogue, so that objects added later are covered too.
create function tests.our_schemas() returns oid[]
language sql stable
as $$
select array_agg(n.oid) from pg_namespace as n
where n.nspname in ('api', 'auth', 'live', 'tasks', 'routing', 'tiles', 'core', 'ops', 'analytics', 'partman', 'pgmq')
$$;

create function tests.functions_of(p_role text) returns setof text
language sql stable
as $$
select p.oid::regproc::text from pg_proc as p
where p.pronamespace = any(tests.our_schemas())
    and has_schema_privilege(p_role, p.pronamespace, 'usage') and has_function_privilege(p_role, p.oid, 'execute')
$$;

create function tests.tables_of(p_role text) returns setof text
language sql stable
as $$
select c.oid::regclass::text from pg_class as c
where c.relnamespace = any(tests.our_schemas())
    and has_schema_privilege(p_role, c.relnamespace, 'usage')
    and case
        when c.relkind = 'S' then has_sequence_privilege(p_role, c.oid, 'usage, select, update')
        when c.relkind in ('r', 'p', 'v', 'm', 'f') then
            has_table_privilege(p_role, c.oid, 'select, insert, update, delete, truncate, references, trigger')
            or has_any_column_privilege(p_role, c.oid, 'select, insert, update, references')
    end
$$;

-- List the roles that a role may become, and the schemas in which it may create objects.
create function tests.powers_of(p_role text) returns setof text
language sql stable
as $$
select r.rolname::text from pg_roles as r where r.rolname <> p_role and pg_has_role(p_role, r.oid, 'member')
union all
select 'create in ' || n.nspname from pg_namespace as n
where n.nspname !~ '^pg_(temp|toast_temp)_' and has_schema_privilege(p_role, n.oid, 'create')
union all
select 'create in the database' where has_database_privilege(p_role, current_database(), 'create')
union all
select 'attributes' from pg_roles as r
where r.rolname = p_role and (r.rolsuper or r.rolcreaterole or r.rolcreatedb or r.rolbypassrls or r.rolreplication)
$$;

-- Run one request as the API does, switching to p_role. The session must be authorised as the API's login role.
create function tests.request(p_role text, p_statement text, p_read_only boolean default false, p_user_id uuid default null)
returns text
language sql volatile
as $$
select c.body
from core.call(
    p_role, p_read_only, json_strip_nulls(json_build_object('role', p_role, 'sub', p_user_id))::text,
    'POST', '/rpc/x', '{}', 'test', p_statement, '{}'
) as c
$$;

-- Run a statement that should fail with this SQLSTATE, and return the error's detail, which throws_ok cannot check.
create function tests.error_detail(p_statement text, p_sqlstate text) returns text language plpgsql as $$
declare
    v_detail text;
begin
    execute p_statement;
    return null;
exception when sqlstate 'SR000' then -- This matches the whole class of our own errors.
    if sqlstate <> p_sqlstate then
        raise;
    end if;
    get stacked diagnostics v_detail = pg_exception_detail;
    return v_detail;
end
$$;

-- Count the rows that a query reads from the tables in schema core. Every role can see this number in the server's
-- statistics, so it can leak information.
create function tests.rows_read(p_role text, p_question text) returns numeric
language plpgsql volatile
as $$
declare
    v_reads constant text := 'select sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) from pg_stat_xact_all_tables where schemaname = ''core''';
    v_before numeric;
    v_after numeric;
begin
    perform set_config('role', p_role, true);
    execute v_reads into v_before;
    execute p_question;
    execute v_reads into v_after;
    perform set_config('role', 'none', true);
    return v_after - v_before;
end
$$;
