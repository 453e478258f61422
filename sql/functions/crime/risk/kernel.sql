create or replace function core.kernel(p_width_m float8, p_x_m float8, p_y_m float8)
returns table (step bigint, share float8)
language sql immutable parallel safe security invoker
as $$
select c.step, c.height ^ 2 / sum(c.height ^ 2) over ()
from (
    select
        dx * 1048576 + dy as step,
        1 - ((50 * dx + 25 - p_x_m) ^ 2 + (50 * dy + 25 - p_y_m) ^ 2) / p_width_m ^ 2 as height
    from generate_series(-6, 6) as dx cross join generate_series(-6, 6) as dy
) as c
where c.height > 0
$$;

comment on function core.kernel(float8, float8, float8) is
'Returns a quartic (biweight) kernel of at most 300 m on cells of 50 m, around the point that lies p_x_m east and '
'p_y_m north of its cell''s south-west corner. Each row is one cell. step is the number to add to the point''s '
'core.grid_cell to get that cell''s id, and share is the cell''s fraction of the weight. The shares add up to 1. The '
'function sets no search_path, so that PostgreSQL can inline it.';
