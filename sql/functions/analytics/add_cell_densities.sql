create or replace function core.add_cell_densities(p_city_id integer, p_edge_ids bigint[], p_sign integer) returns void
language sql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
update core.cell_densities as d
set all_sum = d.all_sum + p_sign * l.all_sum, street_sum = d.street_sum + p_sign * l.street_sum
from core.links_by_cell(p_city_id, p_edge_ids) as l
where d.city_id = p_city_id and d.cell = l.cell and d.neighbourhood = l.neighbourhood
$$;

comment on function core.add_cell_densities(integer, bigint[], integer) is
'Adds the densities of these links to core.cell_densities, or subtracts them if p_sign is -1. Does nothing if p_edge_ids is null.';
