create or replace function core.area_sources(p_area geometry) returns table (source text, part geometry, period tstzmultirange)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select v.source, st_intersection(v.area, a.public), v.covered_period * (
    select range_agg(tstzrange(p.lower_bound, p.upper_bound)) from core.periods('core.crime_data') as p
)
from (select st_intersection(p_area, st_union(core.public_reach(c))) from core.cities as c where core.public_reach(c) && p_area) as a (public)
inner join core.street_coverage as v on v.source <> 'people' and st_intersects(v.area, a.public)
$$;

comment on function core.area_sources(geometry) is
'Returns the sources of street crime in an area (EPSG:4326), each with the part that it covers and its period. Retired months are not covered, and neither are places whose crimes are not public (core.public_reach).';
