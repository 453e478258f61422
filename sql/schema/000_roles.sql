-- Database roles. They follow least privilege: an app role reaches tables only through api.* functions.
--
-- Roles are shared by all databases of a server, so an existing role with one of our names may belong to another
-- application. We recognise our roles by their COMMENT ON ROLE text, so do not reword those texts. `saferoute install
-- --check` parses the lists in this file.
--
-- Every statement that needs a special privilege is skipped if it would change nothing. So after a DBA has run this
-- file once (`saferoute install --sql`), the owner of the database can run it again without those privileges.
do $$
declare
    v_role record;
    v_oid oid;
begin
    for v_role in
        select *
        from (values
            ('saferoute_owner', 'login', 'owns tables and internal functions; imports and upkeep'),
            ('saferoute_api', 'nologin', 'owns the api.* functions: not a table owner, no BYPASSRLS'),
            ('saferoute_auth', 'nologin', 'owns the auth.* functions: accounts and codes, nothing else of people'),
            ('saferoute_ingest', 'nologin', 'owns core.record_points_together, which stores the points of many callers at once'),
            ('saferoute_live', 'nologin', 'owns the live.* functions: what the live gateway reads for many watchers at once'),
            ('saferoute_tasks', 'nologin', 'owns the tasks.* functions: deliveries, sweeps and messages of everyone'),
            ('authenticator', 'login noinherit', 'login of the API; becomes the role of the token'),
            ('web_anon', 'nologin', 'a caller without a token'),
            ('authenticated', 'nologin', 'a signed-in person'),
            ('integrator', 'nologin', 'a program with an API key'),
            ('web_operator', 'nologin', 'an operator in a browser: calls functions of api, and reads no table'),
            ('worker', 'login', 'background tasks'),
            ('replicator', 'login replication', 'streams to the standbys; reads no table'),
            ('analyst', 'login', 'k-anonymous views on a standby'),
            ('operator', 'login', 'views and procedures of schema ops')
        ) as roles (name, attributes, meaning)
    loop
        v_oid := (select r.oid from pg_catalog.pg_roles as r where r.rolname = v_role.name);
        -- Skip the role replicator if it already exists or if we are not a superuser. Skipping it is safe: only
        -- standbys that we run ourselves need it, Patroni creates it before this file runs, and we grant it no rights.
        continue when v_role.attributes like '%replication%'
            and (v_oid is not null or current_setting('is_superuser') = 'off');
        if v_oid is null then
            execute format('create role %I %s', v_role.name, v_role.attributes);
            execute format('comment on role %I is %L', v_role.name, v_role.meaning);
        elsif shobj_description(v_oid, 'pg_authid') is distinct from v_role.meaning and not (
            -- The role's comment is not ours. Accept the role anyway if this installation already uses it, because a
            -- DBA may have changed the comment.
            to_regnamespace('core') is not null and exists (
                select from pg_catalog.pg_shdepend as s
                inner join pg_catalog.pg_database as d on d.oid in (s.dbid, s.objid)
                where s.refobjid = v_oid and d.datname = current_database()
            )
        ) then
            raise duplicate_object using message = format(
                'the role %s was not created by Safe Route: rename it, or use another server', v_role.name
            );
        end if;
    end loop;
end
$$;

do $$
declare
    v_grant record;
    v_role text;
begin
    for v_grant in
        select *
        from (values
            ('web_anon', 'authenticator'),
            ('authenticated', 'authenticator'),
            ('integrator', 'authenticator'),
            ('web_operator', 'authenticator'),
            -- saferoute_owner must be a member of the roles that own the api.* and auth.* functions, in order to
            -- replace those functions. This gives those roles no additional rights.
            ('saferoute_api', 'saferoute_owner'),
            ('saferoute_auth', 'saferoute_owner'),
            ('saferoute_ingest', 'saferoute_owner'),
            ('saferoute_live', 'saferoute_owner'),
            ('saferoute_tasks', 'saferoute_owner'),
            -- saferoute_owner must be a member of the role worker in order to create the task queues, which worker
            -- owns.
            ('worker', 'saferoute_owner')
        ) as t (role, member)
        where not pg_has_role(t.member, t.role, 'member')
    loop
        execute format('grant %I to %I', v_grant.role, v_grant.member);
    end loop;

    -- An installer who is not a superuser must be a member of saferoute_owner in order to act as the owner.
    if not pg_has_role('saferoute_owner', 'usage') then
        grant saferoute_owner to current_user;
    end if;

    -- Maintenance and monitoring need to read replication lag and relation sizes.
    foreach v_role in array array['saferoute_owner', 'operator'] loop
        continue when pg_has_role(v_role, 'pg_read_all_stats', 'usage');
        begin
            execute format('grant pg_read_all_stats to %I', v_role);
        exception when insufficient_privilege then
            -- Fall back to pg_monitor, which includes pg_read_all_stats, because some hosting providers let their
            -- administrator grant only that role.
            execute format('grant pg_monitor to %I', v_role);
        end;
    end loop;
end
$$;

-- Set each role's statement timeout, unless a DBA has set one. PostgreSQL applies a role's settings only at login, not
-- on SET ROLE. The API logs in as authenticator, so that role's timeout is the upper limit for all requests. The API
-- reads the timeouts of the roles that it switches to, and enforces them itself. Analysts can override their timeout
-- for a session, so their real limit is max_standby_streaming_delay on the analysts' standby.
do $$
declare
    v_role record;
begin
    for v_role in
        select *
        from (values
            ('web_anon', '5s'), ('authenticated', '10s'), ('integrator', '10s'), ('web_operator', '15s'),
            ('authenticator', '15s'),
            ('analyst', '1h')
        ) as t (name, timeout)
    loop
        if not exists (
            select from pg_catalog.pg_roles as r, unnest(r.rolconfig) as c (setting)
            where r.rolname = v_role.name and c.setting like 'statement_timeout=%'
        ) then
            execute format('alter role %I set statement_timeout = %L', v_role.name, v_role.timeout);
        end if;
    end loop;
end
$$;
-- Limit each role's connections per server, unless a DBA has set a limit (see ops.connection_budget). Two login roles
-- get no limit here: authenticator, because SAFEROUTE_DATABASE_CONNECTIONS limits its connections, and analyst, because
-- analysts have their own standby.
do $$
declare
    v_role record;
begin
    for v_role in
        select t.*
        from (values ('worker', 60), ('saferoute_owner', 20), ('operator', 10)) as t (name, connections)
        inner join pg_catalog.pg_roles as r on t.name = r.rolname
        where r.rolconnlimit = -1
    loop
        execute format('alter role %I connection limit %s', v_role.name, v_role.connections);
    end loop;
end
$$;

do $$
declare
    v_setting record;
begin
    for v_setting in
        select t.*
        from (values
            -- Do not log the details of errors, because they may contain a position.
            ('authenticator', 'log_error_verbosity', 'terse'),
            ('worker', 'log_error_verbosity', 'terse'),
            -- Do not log the parameters of slow statements, because they may contain a position or identify a person.
            ('authenticator', 'log_parameter_max_length', '0'),
            ('saferoute_owner', 'log_parameter_max_length', '0'),
            ('worker', 'log_parameter_max_length', '0'),
            ('operator', 'log_parameter_max_length', '0'),
            ('analyst', 'log_parameter_max_length', '0'),
            ('replicator', 'log_parameter_max_length', '0'),
            -- Do not log error messages, because they may quote personal data ("invalid input syntax for type ...").
            -- The API and the workers themselves log the failures that the server causes.
            ('authenticator', 'log_min_messages', 'log'),
            ('worker', 'log_min_messages', 'log'),
            -- Turn JIT off for operators. For a query on the views over the system catalogue, JIT compilation took 8 s
            -- while the query itself took 0.4 s.
            ('operator', 'jit', 'off'),
            -- Make analysts' sessions read-only, so that a write is rejected before it is planned, even on a server
            -- that is not a standby.
            ('analyst', 'default_transaction_read_only', 'on'),
            -- End analysts' sessions that are left idle in a transaction, because they would delay WAL replay on the
            -- analysts' standby for hours.
            ('analyst', 'idle_in_transaction_session_timeout', '10min'),
            ('analyst', 'search_path', 'analytics, public'),
            -- A standby refuses every query of a serializable transaction, which a DBA may have made the default.
            ('analyst', 'default_transaction_isolation', 'read committed'),
            -- Detect a dead client host after 11 s. With the default keepalive settings, it would keep its connection
            -- slots for two hours.
            ('authenticator', 'tcp_keepalives_idle', '5'), ('worker', 'tcp_keepalives_idle', '5'),
            ('authenticator', 'tcp_keepalives_interval', '2'), ('worker', 'tcp_keepalives_interval', '2'),
            ('authenticator', 'tcp_keepalives_count', '3'), ('worker', 'tcp_keepalives_count', '3'),
            ('authenticator', 'tcp_user_timeout', '10000'), ('worker', 'tcp_user_timeout', '10000')
        ) as t (role, name, value)
        inner join pg_catalog.pg_roles as r on t.role = r.rolname
        where t.name || '=' || t.value <> all(coalesce(r.rolconfig, '{}'))
    loop
        begin
            execute format(
                'alter role %I set %I = %s', v_setting.role, v_setting.name,
                case when v_setting.name = 'search_path' then v_setting.value else quote_literal(v_setting.value) end
            );
        exception when insufficient_privilege then
            -- Ignore a failure to change a logging setting, which only a superuser may do. `saferoute install` and
            -- `saferoute check` warn about it instead. The isolation level is only a precaution.
            if v_setting.name !~ '^log|_isolation$' then
                raise;
            end if;
        end;
    end loop;
end
$$;

-- Only the platform's own login roles may connect.
do $$
begin
    execute format('revoke all on database %I from public', current_database());
    execute format(
        'grant connect on database %I to authenticator, worker, analyst, operator', current_database()
    );
    execute format('grant connect, create, temporary on database %I to saferoute_owner', current_database());
end
$$;

-- Set the database's default time zone to UTC, because partitions are UTC days and months. pg_partman derives the names
-- and bounds of new partitions from the session's time zone. In New York time it would give Monday's partition Sunday's
-- date as its name, and start monthly partitions on the 31st.
do $$
begin
    if not exists (
        select from pg_catalog.pg_db_role_setting as s, unnest(s.setconfig) as c (setting)
        where s.setrole = 0 and c.setting ilike 'timezone=%'
            and s.setdatabase = (select d.oid from pg_catalog.pg_database as d where d.datname = current_database())
    ) then
        execute format('alter database %I set timezone = ''UTC''', current_database());
    end if;
end
$$;
