create or replace function core.stray_crimes_in_words(p_city core.cities) returns text[]
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select array(
    select format(
        '%s crimes of %s lie in districts (%s%s) where this source has too few crimes to rate the streets. The crimes are kept. '
        'If the source does report there, give its area with --coverage area.geojson',
        sum(d.crimes), v.source,
        array_to_string((array_agg(left(d.district, 40) order by d.crimes desc, d.district))[:5], ', '),
        case when count(*) > 5 then ' and others' end)
    from core.crime_coverage as v
    cross join lateral st_transform(v.area, p_city.utm_srid) as u (area)
    cross join lateral (
        select coalesce(p.district, 'outlying places') as district, sum(p.crimes) as crimes
        from core.reporting_places(v.source, p_city.utm_srid) as p
        where p.is_stray or (p.district is null and not st_covers(u.area, p.geom))
        group by p.district
    ) as d
    where v.city_id = p_city.city_id and v.area_method = 'hull' and core.reports_on(v.source) is null
    group by v.source
    order by v.source
)
$$;

comment on function core.stray_crimes_in_words(core.cities) is
'Returns a note for the import summary about each source whose stray crimes (see core.reporting_places and core.narrowed_coverage) were left out of its covered area.';
