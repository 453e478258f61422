create or replace function core.uploads_key(p_user_id uuid) returns bigint
language sql immutable strict parallel safe security invoker
as $$
select uuid_hash_extended(p_user_id, 52)
$$;

comment on function core.uploads_key(uuid) is
'Returns the key of a user''s advisory lock. Uploads take it shared, and an erasure briefly takes it exclusively. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.uploads_key(uuid) to saferoute_api, saferoute_ingest;
