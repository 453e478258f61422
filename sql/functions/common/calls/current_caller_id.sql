create or replace function core.current_caller_id() returns uuid
language sql stable parallel safe security invoker
as $$
select coalesce(
    core.current_user_id(), (nullif(current_setting('request.jwt.claims', true), '')::json ->> 'api_key_id')::uuid
)
$$;

comment on function core.current_caller_id() is
'Returns the id of the calling user or API key, or null for an anonymous caller. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.current_caller_id() to authenticator;
