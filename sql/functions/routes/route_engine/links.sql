create or replace function routing.links(p_city_id integer)
returns table (
    edge_id bigint,
    source bigint,
    target bigint,
    source_x float8,
    source_y float8,
    target_x float8,
    target_y float8,
    direction bigint,
    neighbourhood bigint,
    length_m float8,
    all_density float8,
    street_density float8
)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select
    l.edge_id, l.source, l.target, l.source_at[0], l.source_at[1], l.target_at[0], l.target_at[1],
    l.walkable_direction, l.neighbourhood, l.length_m, coalesce(l.all_density, 'NaN'), coalesce(l.street_density, 'NaN')
from core.road_links as l
where l.city_id = p_city_id
order by l.edge_id
$$;

alter function routing.links(integer) owner to saferoute_api;
comment on function routing.links(integer) is
'Returns the road links of a city, sorted by id. Unknown densities are NaN. No value is null and every column has 8 bytes, so that the route engine can read the rows as arrays.';
grant execute on function routing.links(integer) to authenticator;
