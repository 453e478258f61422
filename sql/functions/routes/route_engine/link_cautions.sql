create or replace function routing.link_cautions(p_city_id integer)
returns table (night_penalty float8, assumed_all_density float8, assumed_street_density float8)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select l.night_penalty, coalesce(l.assumed_all_density, 'NaN'), coalesce(l.assumed_street_density, 'NaN')
from core.road_links as l
where l.city_id = p_city_id
order by l.edge_id
$$;

comment on function routing.link_cautions(integer) is
'Returns the night penalty and the assumed densities of each row of routing.links, in the same order and form. These columns are not part of routing.links, because route engines of earlier releases depend on its byte layout.';
alter function routing.link_cautions(integer) owner to saferoute_api;
grant execute on function routing.link_cautions(integer) to authenticator;
