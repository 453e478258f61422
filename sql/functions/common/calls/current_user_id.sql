create or replace function core.current_user_id() returns uuid
language sql stable parallel safe security invoker
as $$
select nullif(nullif(current_setting('request.jwt.claims', true), '')::json ->> 'sub', '')::uuid
$$;

comment on function core.current_user_id() is
'Returns the id of the calling user, from the `sub` claim of the verified token, or null for an anonymous caller. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.current_user_id() to saferoute_api, saferoute_tasks, authenticator;
