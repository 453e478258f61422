create or replace function routing.link_penalties(p_city_id integer)
returns table (base_penalty float8, quiet_penalty float8)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select l.base_penalty, l.quiet_penalty
from core.road_links as l
where l.city_id = p_city_id
order by l.edge_id
$$;

comment on function routing.link_penalties(integer) is
'Returns the base penalty and the quiet penalty of each row of routing.links, in the same order and form. These columns are not part of routing.link_cautions, because route engines of earlier releases depend on its byte layout.';
alter function routing.link_penalties(integer) owner to saferoute_api;
grant execute on function routing.link_penalties(integer) to authenticator;
