create or replace function core.request_sessions() returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select nullif(current_setting('request.jwt.claims', true), '')::json -> 'own_sessions'
$$;

comment on function core.request_sessions() is
'Returns the caller''s sessions as GET /auth/sessions does, or null if the API could not read them from Redis. See core.session_rule.';
grant execute on function core.request_sessions() to saferoute_api;
