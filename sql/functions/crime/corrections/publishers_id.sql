create or replace function core.publishers_id(p_source_id text) returns text
language sql immutable parallel safe security invoker
as $$
select left(p_source_id, -1 - length(split_part(p_source_id, '@', -1)))
$$;

comment on function core.publishers_id(text) is
'Returns the id in a source_id of the form id@month#n. The function sets no search_path, so that PostgreSQL can '
'inline it and use the index crime_key_publishers_id, which has the same expression.';
