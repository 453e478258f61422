create or replace function core.covered_metres(p_city_id integer, p_cell bigint) returns table (metres float8)
language sql stable parallel safe security invoker
as $$
select sum(u.share * (select l.length_m from core.road_links as l where l.edge_id = u.edge_id))
from core.cell_edges as c cross join lateral unnest(c.edge_ids, c.shares) as u (edge_id, share)
where
    c.city_id = p_city_id and c.cell = p_cell
    and (select e.is_covered from core.edge_risk as e where e.edge_id = u.edge_id)
having count(*) > 0
$$;

comment on function core.covered_metres(integer, bigint) is
'Returns the length of the streets in a 50 m cell that crime data cover, or no row if there are none. The function '
'sets no search_path, so that PostgreSQL can inline it.';
