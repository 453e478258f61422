create or replace function core.cells_around(p_lon float8, p_lat float8, p_per_degree integer) returns tsquery
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return core.any_word(array(
        select core.search_cell(p_lon + x / p_per_degree, p_lat + y / p_per_degree, p_per_degree)
        from unnest('{-1,0,1}'::float8[]) as x, unnest('{-1,0,1}'::float8[]) as y));
end
$$;

comment on function core.cells_around(float8, float8, integer) is
'Returns a text search query for the core.search_cell of a position and the eight cells around it.';
grant execute on function core.cells_around(float8, float8, integer) to saferoute_api;
