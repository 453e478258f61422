create or replace function core.street_key(p_name text) returns bigint
language sql immutable parallel safe security invoker
as $$
select hashtextextended(lower(btrim(p_name)), 0)
$$;

comment on function core.street_key(text) is
'Returns the number that stands for a name in `avoid`, ignoring case and surrounding spaces. The index '
'road_edges_street_key stores it. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.street_key(text) to saferoute_api;
