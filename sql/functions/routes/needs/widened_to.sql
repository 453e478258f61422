create or replace function core.widened_to(p_keep_away circle[], p_position geometry) returns circle[]
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select array_agg(circle(center(k.place), w.radius_m))
from unnest(p_keep_away) as k (place)
cross join lateral core.metres_apart(center(k.place)::geometry, p_position) as d (metres)
cross join lateral (
    select greatest(radius(k.place), case when d.metres < radius(k.place) + 500 then d.metres + 50 end) as radius_m
) as w
having bool_or(w.radius_m > radius(k.place))
$$;

comment on function core.widened_to(circle[], geometry) is
'Widens the circles within 500 m of a position (EPSG:4326) until they contain it and its street. A walk from there '
'may then cross them, with a warning. Returns null if no circle changes.';
grant execute on function core.widened_to(circle[], geometry) to saferoute_api;
