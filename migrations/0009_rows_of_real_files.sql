-- migration: data slow
-- also applied as sha256:8aca90779c5fb398b62a1197a51835c0846bb428eed28218bfe94c74c71e0e94
-- What these columns say of cities that are there.
-- also applied as sha256:a252db87d335fcfb78829396a98d7bacac8082049de16a6755349811d98df4f0

update core.road_edges set component = 0 where not is_connected and component <> 0;

-- Months that a source has not published are no longer covered by it.
update core.crime_coverage as v set covered_period = v.covered_period - g.missing
from (
    select
        v.coverage_id,
        range_agg(tstzrange(m.month at time zone c.time_zone, (m.month + interval '1 month') at time zone c.time_zone)) as missing
    from core.crime_coverage as v
    inner join core.cities as c on c.city_id = v.city_id
    cross join lateral (
        select min(k.published_at) as since, max(k.published_at) as until from core.crime_key as k where k.source = v.source
    ) as p
    cross join lateral generate_series(
        date_trunc('month', p.since at time zone c.time_zone), p.until at time zone c.time_zone, interval '1 month'
    ) as m (month)
    where not exists (
        select from core.crime_key as k
        where k.source = v.source
            and k.published_at >= m.month at time zone c.time_zone
            and k.published_at < (m.month + interval '1 month') at time zone c.time_zone
    )
    group by v.coverage_id
) as g
where g.coverage_id = v.coverage_id;
