create or replace function core.reject_coarse_crimes(p_city core.cities, p_load core.crime_loads) returns void
language sql volatile strict security invoker
set search_path = core, public, pg_temp
set enable_nestloop = 'off' -- The statistics lack the imported rows, so the planner may expect one row.
set enable_mergejoin = 'off'
as $$
with coarse as materialized (select p.* from core.coarse_places((p_city).utm_srid) as p),

rejected as (
    update core.crime_candidates as c set action = 'rejected', reason = 'pile'
    from coarse as p
    where c.action = 'loaded' and st_x(c.geom) = p.lon and st_y(c.geom) = p.lat
)

update core.crime_files as f set placeholders = s.places, notes = f.notes || format(
    '%s crimes lie on %s points that are about half a kilometre or more apart. That is too coarse to rate streets, so they are rejected. '
    'If they happened there, add --keep-piles', s.crimes, jsonb_array_length(s.places)
)
from (select jsonb_agg(jsonb_build_object('lon', p.lon, 'lat', p.lat)) as places, sum(p.crimes) as crimes from coarse as p) as s
where s.places is not null and f.city_id = p_load.city_id and f.file_digest = p_load.file_digest
$$;

comment on function core.reject_coarse_crimes(core.cities, core.crime_loads) is
'Rejects the rows of core.crime_candidates that lie on core.coarse_places, as it does those on other placeholder points.';
