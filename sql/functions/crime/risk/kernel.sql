create or replace function core.kernel() returns table (step bigint, share float8)
language sql immutable parallel safe security invoker rows 37
as $$
select
    dx * 1048576 + dy,
    (1 - (dx * dx + dy * dy) * 2500 / 30625::float8) ^ 2
    / sum((1 - (dx * dx + dy * dy) * 2500 / 30625::float8) ^ 2) over ()
from generate_series(-3, 3) as dx, generate_series(-3, 3) as dy
where (dx * dx + dy * dy) * 2500 < 30625
$$;

comment on function core.kernel() is
'Returns the kernel that spreads a crime''s weight over the grid cells around it: a quartic (biweight) kernel of 175 m on 50 m cells. Each row is one cell. step is the number to add to the crime''s core.grid_cell to get that cell''s id, and share is the cell''s fraction of the weight. The shares add up to 1. The function sets no search_path, so that PostgreSQL can inline it.';
