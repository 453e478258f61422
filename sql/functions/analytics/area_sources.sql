create or replace function core.area_sources(p_area geometry) returns table (source text, part geometry, period tstzmultirange)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select v.source, st_intersection(v.area, p_area), v.covered_period * (
    select range_agg(tstzrange(p.lower_bound, p.upper_bound)) from core.periods('core.crime_data') as p
)
from core.street_coverage as v
where v.source <> 'people' and st_intersects(v.area, p_area)
$$;

comment on function core.area_sources(geometry) is
'Returns the sources of street crime in an area (EPSG:4326), each with the part that it covers and its period. Retired months are not covered.';
