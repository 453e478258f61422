create or replace function core.metres_nearer(p_keep_away circle[], p_from geometry, p_to geometry) returns float8
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select greatest(0, max(
    least(radius(k.place) + 10, core.metres_apart(center(k.place)::geometry, p_from))
    - core.metres_apart(center(k.place)::geometry, p_to)
))
from unnest(p_keep_away) as k (place)
$$;

comment on function core.metres_nearer(circle[], geometry, geometry) is
'Returns how much deeper p_to lies in a circle to keep away from than p_from does (EPSG:4326). The circles count as '
'10 m wider, to include the street in front of a door.';
grant execute on function core.metres_nearer(circle[], geometry, geometry) to saferoute_api;
