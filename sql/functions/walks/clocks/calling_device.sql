create or replace function core.calling_device(p_user_id uuid) returns uuid
language sql stable parallel safe security invoker
as $$
select md5(p_user_id::text || coalesce(core.current_session_id(), ''))::uuid
$$;

comment on function core.calling_device(uuid) is
'Returns an id for the device that makes this call, from its session. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.calling_device(uuid) to saferoute_api;
