create or replace function core.is_back_way(p_highway text, p_is_lit boolean) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_highway in ('service', 'path', 'track', 'bridleway') or p_highway in ('footway', 'cycleway') and p_is_lit is false
$$;

comment on function core.is_back_way(text, boolean) is
'Returns whether a way is an alley, a path or an unlit footway, and so unlikely to be the front of a house. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_back_way(text, boolean) to saferoute_api;
