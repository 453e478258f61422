create or replace function core.note_api_key_used(p_api_key_id uuid) returns void
language sql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.api_keys as k set last_used_at = now()
where k.api_key_id = p_api_key_id and coalesce(k.last_used_at < now() - interval '1 hour', true)
$$;

comment on function core.note_api_key_used(uuid) is
'Records when an API key was last used. It updates the time at most once an hour, so that most requests cause no write.';
grant execute on function core.note_api_key_used(uuid) to authenticator;
