create or replace function core.is_neighbourhood_street(p_highway text) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_highway in ('residential', 'living_street', 'unclassified', 'tertiary')
$$;

comment on function core.is_neighbourhood_street(text) is
'Returns whether people usually live along ways with this highway tag, so that crimes are to be expected there. '
'The function sets no search_path, so that PostgreSQL can inline it.';
