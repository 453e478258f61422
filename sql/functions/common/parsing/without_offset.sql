create or replace function core.without_offset(p_time text) returns text
language sql immutable strict parallel safe security invoker
as $$
select regexp_replace(p_time, '(:\d\d(?:\.\d+)?(?: ?[AP]M)?) ?(?:Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)$', '\1', 'i')
$$;

comment on function core.without_offset(text) is
'Removes the UTC offset from the end of a written time. The function sets no search_path, so that PostgreSQL can inline it.';
