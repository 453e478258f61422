create or replace function core.search_cell(p_lon float8, p_lat float8, p_per_degree integer) returns text
language sql immutable parallel safe security invoker
as $$
select '@' || p_per_degree::text || '/' || floor(p_lon * p_per_degree)::integer::text || '/' || floor(p_lat * p_per_degree)::integer::text
$$;

comment on function core.search_cell(float8, float8, integer) is
'Returns the text search tag of the grid cell that contains a position. p_per_degree is the number of cells per degree, and the search index has grids with 250, 50 and 10. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.search_cell(float8, float8, integer) to saferoute_api;
