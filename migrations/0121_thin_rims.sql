-- migration: data slow
-- A stored area would otherwise keep its thin rim until a large import draws it again.
with sources as materialized (
    select v.coverage_id, v.city_id, v.area, array_agg(p.geom) as places, array_agg(p.crimes) as crimes
    from core.crime_coverage as v
    cross join lateral core.source_places(v.source, v.area) as p
    where v.area_method = 'hull' and (
        select not bool_or(l.columns ? 'area') from core.crime_loads as l
        where l.source = v.source and l.city_id = v.city_id
    )
    group by v.coverage_id
),

rims as materialized (
    select s.*, core.thin_rim(c, s.area, s.places, s.crimes) as rim
    from sources as s
    inner join core.cities as c on c.city_id = s.city_id
)

update core.crime_coverage as v
set area = st_multi(st_collectionextract(core.within_border(r.city_id, r.area, r.rim, r.places, r.crimes), 3))
from rims as r
where r.coverage_id = v.coverage_id and r.rim is not null;
