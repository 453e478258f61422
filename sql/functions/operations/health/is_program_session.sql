create or replace function core.is_program_session(p_login name, p_application text) returns boolean
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(p_login in ('authenticator', 'worker') and p_application ^@ 'saferoute', false)
$$;

comment on function core.is_program_session(name, text) is
'Returns whether a session belongs to an API process, a live gateway, a route engine or a worker.';
