-- The ranks have a view of their own, because a window function would make every query of analytics.risk_by_street read
-- a whole city, even that of a map which shows a few streets.
create or replace view analytics.ranked_streets as
select
    e.edge_id as id,
    c.name as city,
    e.name as street,
    e.highway as kind,
    e.is_lit,
    e.length_m::real as length_m,
    e.isolation,
    e.isolation_reason,
    rank() over (partition by c.name order by r.by_day desc) as rank_by_day,
    rank() over (partition by c.name order by r.in_the_evening desc) as rank_in_the_evening,
    rank() over (partition by c.name order by r.at_night desc) as rank_at_night,
    e.geom::geometry (linestring, 4326) as geom
from core.cities as c
inner join core.road_edges as e on c.city_id = e.city_id
inner join core.road_links as l on e.edge_id = l.edge_id and e.city_id = l.city_id
inner join core.time_of_day_factors as f on l.city_id = f.city_id and l.neighbourhood = f.neighbourhood
cross join
    lateral (
        select
            core.uncapped_risk(l.all_density, l.street_density, f.all_factors[1], f.street_factors[1]),
            core.uncapped_risk(l.all_density, l.street_density, f.all_factors[2], f.street_factors[2]),
            core.uncapped_risk(l.all_density, l.street_density, f.all_factors[3], f.street_factors[3])
    ) as r (by_day, in_the_evening, at_night)
where l.all_density is not null;
comment on view analytics.ranked_streets is
'The streets of each city, ranked by their risk. The riskiest has rank 1. The ranks also tell apart the streets whose '
'risk analytics.risk_by_street shows as 1. Streets of equal risk share a rank, and those of unknown risk have no row. A '
'filter on city reads only that city, and no filter changes a rank.';
comment on column analytics.ranked_streets.id is
'The id of the piece of street between two junctions, as in analytics.risk_by_street.';
comment on column analytics.ranked_streets.city is 'The imported city.';
comment on column analytics.ranked_streets.street is 'The street''s name in OpenStreetMap; null if it has none.';
comment on column analytics.ranked_streets.kind is 'The OpenStreetMap highway tag.';
comment on column analytics.ranked_streets.is_lit is 'Whether the street is lit; null if that is not known.';
comment on column analytics.ranked_streets.length_m is 'The length in metres.';
comment on column analytics.ranked_streets.isolation is 'As in analytics.risk_by_street. It does not affect the ranks.';
comment on column analytics.ranked_streets.isolation_reason is 'As in analytics.risk_by_street.';
comment on column analytics.ranked_streets.rank_by_day is 'The rank from 06:00 to 18:00, in the city''s time zone.';
comment on column analytics.ranked_streets.rank_in_the_evening is 'The rank from 18:00 to 23:00.';
comment on column analytics.ranked_streets.rank_at_night is 'The rank from 23:00 to 06:00.';
comment on column analytics.ranked_streets.geom is 'The street''s line, EPSG:4326.';
grant select on analytics.ranked_streets to analyst;

create or replace view analytics.local_features as
select
    f.feature_id as id,
    c.name as city,
    l.name as layer,
    l.kind,
    f.name,
    f.level,
    f.starts_at,
    f.ends_at,
    f.opening_hours,
    f.is_matched,
    l.changed_at,
    f.geom,
    f.closed_hours
from core.cities as c
inner join core.local_layers as l on c.city_id = l.city_id
inner join core.local_features as f on l.layer_id = f.layer_id;
comment on view analytics.local_features is
'The closures, lamps and help points of the cities'' local layers. It shows the layers as they are now, so a closure '
'that was reopened or replaced has no row.';
comment on column analytics.local_features.id is 'A unique key. Loading the layer again assigns different ids.';
comment on column analytics.local_features.city is 'The imported city.';
comment on column analytics.local_features.layer is 'The name of the layer.';
comment on column analytics.local_features.kind is 'The kind of the layer: `closures`, `lamps` or `help`.';
comment on column analytics.local_features.name is 'The name of the feature; null if it has none.';
comment on column analytics.local_features.level is '-1 below the ground, 0 on it, 1 above it; null if none was given.';
comment on column analytics.local_features.starts_at is 'When a closure begins; null if it has always applied.';
comment on column analytics.local_features.ends_at is 'When a closure ends; null if it lasts until it is removed.';
comment on column analytics.local_features.opening_hours is 'The hours of a help point, as they were written.';
comment on column analytics.local_features.is_matched is
'False if the map has no way at the feature, which then has no effect.';
comment on column analytics.local_features.changed_at is 'When the layer was last changed.';
comment on column analytics.local_features.geom is
'The feature as it was loaded, EPSG:4326. It is a point, but a closure may also consist of lines or areas.';
comment on column analytics.local_features.closed_hours is
'The hours in which a closure applies, such as `07:00-19:00`; null if it applies day and night.';
grant select on analytics.local_features to analyst;
