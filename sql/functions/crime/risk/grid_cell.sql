create or replace function core.grid_cell(p_x_m float8, p_y_m float8, p_size_m float8) returns bigint
language sql immutable strict parallel safe security invoker
as $$
-- Multiply by 2^20, not 2^32, because PostgreSQL hashes a bigint by XOR of its halves, which would cause many
-- collisions. With 2^32, grouping 1.3 million cells took 8 s instead of 0.6 s.
select floor(p_x_m / p_size_m)::bigint * 1048576 + floor(p_y_m / p_size_m)::bigint
$$;

comment on function core.grid_cell(float8, float8, float8) is
'Returns the id of the grid square of p_size_m metres that contains a UTM position: column * 2^20 + row. Adding dx * 2^20 + dy gives a neighbour''s id. The function sets no search_path, so that PostgreSQL can inline it.';
