create or replace function routing.keyed_edges(p_city_id integer) returns bytea
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
set jit = 'off'
as $$
select string_agg(int8send(k.street_key) || int8send(k.edge_id), '') filter (where k.street_key is not null)
from (
    select e.edge_id, unnest(core.edge_keys(e)) as street_key from core.road_edges as e where e.city_id = p_city_id
) as k
$$;

alter function routing.keyed_edges(integer) owner to saferoute_api;
comment on function routing.keyed_edges(integer) is
'Returns each of the core.edge_keys of a city followed by its edge, as packed big-endian numbers of 8 bytes.';
grant execute on function routing.keyed_edges(integer) to authenticator;
