create or replace function core.has_digest_id(p_source_id text) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_source_id ~ '^[0-9a-f]{32}@'
$$;

comment on function core.has_digest_id(text) is
'Returns whether a crime is identified by a digest of its row, because the publisher gives it no id. The function sets '
'no search_path, so that PostgreSQL can inline it.';
