create or replace function core.private_mark() returns text
language sql immutable parallel safe security invoker
as $$
select ' [private]'
$$;

comment on function core.private_mark() is
'Returns the text that core.mark_private_crimes appends to the name of a crime. As part of the name, the mark reaches '
'every copy and archive of the crime, and every caller of core.shown_crime.';
