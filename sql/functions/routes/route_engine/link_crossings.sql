create or replace function routing.link_crossings(p_city_id integer)
returns table (crossing_penalty float8)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select l.crossing_penalty
from core.road_links as l
where l.city_id = p_city_id
order by l.edge_id
$$;

comment on function routing.link_crossings(integer) is
'Returns the crossing penalty of each row of routing.links, in the same order and form. This column is not part of routing.link_penalties, because older route engines depend on its byte layout.';
alter function routing.link_crossings(integer) owner to saferoute_api;
grant execute on function routing.link_crossings(integer) to authenticator;
