-- Rules that apply to all roles. The tests find tables and functions in the system catalogue, so objects that are added
-- later are covered too.
select plan(11);

-- The tables with personal data: those listed in core.user_data, and those with a column for a user, contact or
-- address.
create temporary view of_people as
select c.oid as relation from pg_class as c
where
    c.relnamespace in ('core'::regnamespace, 'auth'::regnamespace) and c.relkind in ('r', 'p') and not c.relispartition
    and (
        c.oid in (select u.relation from core.user_data as u)
        or exists (
            select from pg_attribute as a
            where a.attrelid = c.oid and a.attname in ('user_id', 'caller_id', 'contact_id', 'address', 'phone', 'email')
        )
    );
create temporary view app_roles as
select r.rolname::text as role from pg_roles as r
where
    r.rolname in ('web_anon', 'authenticated', 'integrator', 'worker', 'replicator')
    or (pg_has_role('authenticator', r.oid, 'member') and r.rolname <> 'authenticator');

select cmp_ok((select count(*) from of_people), '>=', 10::bigint, 'the catalogue query finds the tables with personal data');
select is_empty(
    $$select o.relation::regclass from of_people as o where o.relation not in (select u.relation from core.user_data as u)$$,
    'every table with personal data is registered for erasure and export'
);
select is_empty(
    $$select o.relation::regclass from of_people as o inner join pg_class as c on c.oid = o.relation where not c.relrowsecurity$$,
    'every table with personal data has row-level security'
);
select is_empty(
    $$select o.relation::regclass from of_people as o where not exists (select from pg_policy as p where p.polrelid = o.relation)$$,
    'every table with personal data has a policy'
);
select is_empty(
    $$select p.polrelid::regclass, p.polname from pg_policy as p where 0 = any(p.polroles)$$,
    'no row-level security policy applies to PUBLIC'
);
select is_empty(
    $$select c.oid::regclass from pg_class as c inner join pg_roles as r on r.oid = c.relowner
      where c.relnamespace = any(tests.our_schemas()) and c.relkind in ('r', 'p')
        and r.rolname in ('saferoute_api', 'saferoute_auth', 'saferoute_ingest', 'saferoute_live', 'saferoute_tasks', 'authenticator')$$,
    'no role under which requests or tasks run owns a table, because a table''s owner bypasses row-level security'
);
select is_empty(
    $$select r.rolname from pg_roles as r where r.rolname like 'saferoute%' and (r.rolsuper or r.rolbypassrls)$$,
    'none of our roles bypasses row-level security'
);
-- A privilege granted on a partition would bypass the row-level security policy of its parent table.
select is_empty(
    $$select c.oid::regclass, r.rolname from pg_class as c, aclexplode(c.relacl) as a
      inner join pg_roles as r on r.oid = a.grantee
      where c.relispartition and c.relnamespace = any(tests.our_schemas()) and a.grantee <> c.relowner$$,
    'no role but the owner has privileges on a partition'
);
select is_empty(
    $$select role, t from app_roles, tests.tables_of(role) as t where role <> 'worker' or t not like 'pgmq.%'$$,
    'no app role can access a table, view or sequence, except the workers'' queues'
);
select is_empty(
    $$select role, f from app_roles, tests.functions_of(role) as f
      where f not like 'api.%' and (role <> 'worker' or (f not like 'pgmq.%' and f not like 'tasks.%'))$$,
    'app roles can call only functions in schema api, except that workers can also call those in tasks and pgmq'
);
select is_empty(
    $$select role, p from app_roles, tests.powers_of(role) as p where role <> 'replicator' and p <> 'create in pgmq'$$,
    'no app role can become another role or create objects outside pgmq'
);
