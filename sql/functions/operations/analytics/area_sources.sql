create or replace function core.area_sources(p_area geometry)
returns table (source text, part geometry, period tstzmultirange, published tstzmultirange)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- PL/pgSQL keeps the plan, which the views need for every month.
    return query
    select v.source, st_intersection(v.area, a.public), v.covered_period - analytics.removed_months(z.time_zone), v.covered_period
    from (select st_intersection(p_area, st_union(core.public_reach(c))) from core.cities as c where core.public_reach(c) && p_area) as a (public)
    inner join core.street_coverage as v on v.source <> 'people' and st_intersects(v.area, a.public)
    inner join core.cities as z on z.city_id = v.city_id;
end
$$;

comment on function core.area_sources(geometry) is
'Returns the sources of street crime in an area (EPSG:4326), each with the part that it covers. period is the time that it has published, without retired and lost months. Places whose crimes are not public (core.public_reach) are not covered.';
