create or replace function core.ordinals(p_number text) returns text[]
language sql immutable parallel safe security invoker
as $$
select array[p_number || 'st', p_number || 'nd', p_number || 'rd', p_number || 'th', p_number || 'er']
$$;

comment on function core.ordinals(text) is
'Returns the ordinals that a number may stand for in a street name: "14 St" means 14th Street. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.ordinals(text) to saferoute_api;
