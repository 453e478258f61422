create or replace function routing.timed_lamps(p_city_id integer)
returns table (lamp_hours text, edge_ids bigint[], unlit_penalties float8[])
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select l.lamp_hours, array_agg(l.edge_id) as edge_ids, array_agg(l.unlit_penalty::float8) as unlit_penalties
from core.road_links as l
where l.city_id = p_city_id and l.lamp_hours is not null
group by l.lamp_hours
$$;

alter function routing.timed_lamps(integer) owner to saferoute_api;
comment on function routing.timed_lamps(integer) is
'Returns the links of a city whose lamps have hours, grouped by those hours.';
grant execute on function routing.timed_lamps(integer) to authenticator;
