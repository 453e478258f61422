create or replace function core.is_stranger(p_pair core.crime_namesakes) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_pair.gap > interval '300 days' or (not p_pair.is_same_place and p_pair.gap >= interval '12 hours')
$$;

comment on function core.is_stranger(core.crime_namesakes) is
'Returns whether a row and its stored namesake are most of a year apart, or differ in place and by more hours than a '
'wrong time zone explains. The function sets no search_path, so that PostgreSQL can inline it.';
