create or replace function core.unmarked_name(p_name text) returns text
language sql immutable parallel safe security invoker
-- This function is not STRICT and sets no search_path, because either would prevent inlining.
as $$
select replace(p_name, core.private_mark(), '')
$$;

comment on function core.unmarked_name(text) is
'Returns a published_category as the publisher wrote it, without core.private_mark.';
