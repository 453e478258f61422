create or replace function core.current_session_id() returns text
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select nullif(current_setting('request.jwt.claims', true), '')::json ->> 'sid'
$$;

comment on function core.current_session_id() is
'Returns the session of the caller''s token, or null if the token names none.';
grant execute on function core.current_session_id() to saferoute_api, saferoute_tasks, authenticator;
