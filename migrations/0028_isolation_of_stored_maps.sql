-- migration: data slow
-- also applied as sha256:e8996fadcfefe72ee17f703250d7903029e120394cc63dcbb4666d1237425dd1
-- Rate the maps that are stored, from their streets alone, and take the rim off the areas that crime files cover.
-- Imports and refreshes of the risk wait until this commits. Walks are found meanwhile.

select pg_advisory_xact_lock(hashtext('saferoute import')), pg_advisory_xact_lock(hashtext('core.refresh_risk'));

select core.find_sidewalks(c.city_id) from core.cities as c;
select core.rate_isolation(c.city_id) from core.cities as c;
update core.road_links as l
set night_penalty = core.night_penalty(e)
from core.road_edges as e
where e.edge_id = l.edge_id and e.isolation > 0;

update core.crime_coverage as v
set area = st_multi(st_transform(st_simplifypreservetopology(st_buffer(st_transform(v.area, c.utm_srid), -200), 5), 4326))
from core.cities as c
where c.city_id = v.city_id and v.area_method = 'hull';

select core.publish_risk(r.city_id, null) from core.city_risk as r where core.refresh_coverage(r.city_id);
select core.assume_densities(r.city_id) from core.city_risk as r;
select core.refresh_risk_factors(r.city_id) from core.city_risk as r;
