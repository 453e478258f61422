create or replace function core.refresh_street_risks(p_city_id integer) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
delete from core.street_risks as r
where r.city_id = p_city_id and not exists (select from core.road_links as l where l.edge_id = r.edge_id);

with factors as (
    select
        (w.week_part - 1) % 3 as time_of_day,
        n.neighbourhood,
        sum(w.share * n.all_factor) / sum(w.share) as all_factor,
        sum(w.share * n.street_factor) / sum(w.share) as street_factor
    from core.week_hours() as w
    inner join core.risk_factors as f on f.week_hour = w.week_hour and f.city_id = p_city_id
    cross join lateral unnest(f.all_factors, f.street_factors)
        with ordinality as n (all_factor, street_factor, neighbourhood)
    group by 1, 2
),
-- Collect the risk factors of all neighbourhoods into arrays in a single row, so that they are joined once instead of
-- being looked up for each street.
times as materialized (
    select
        array_agg(f.all_factor order by f.neighbourhood) filter (where f.time_of_day = 0) as day_all,
        array_agg(f.street_factor order by f.neighbourhood) filter (where f.time_of_day = 0) as day_street,
        array_agg(f.all_factor order by f.neighbourhood) filter (where f.time_of_day = 1) as evening_all,
        array_agg(f.street_factor order by f.neighbourhood) filter (where f.time_of_day = 1) as evening_street,
        array_agg(f.all_factor order by f.neighbourhood) filter (where f.time_of_day = 2) as night_all,
        array_agg(f.street_factor order by f.neighbourhood) filter (where f.time_of_day = 2) as night_street
    from factors as f
),
risks as (
    select
        l.edge_id, k.by_day, k.in_the_evening, k.at_night
    from core.road_links as l
    cross join times as t
    left join lateral (
        -- Round the risks, so that most rows need no update when a few crimes are added.
        select
            (round(core.link_risk(l.all_density, l.street_density, l.neighbourhood, t.day_all, t.day_street, null) * 1e4) / 1e4)::real as by_day,
            (round(core.link_risk(l.all_density, l.street_density, l.neighbourhood, t.evening_all, t.evening_street, null) * 1e4) / 1e4)::real as in_the_evening,
            (round(core.link_risk(l.all_density, l.street_density, l.neighbourhood, t.night_all, t.night_street, null) * 1e4) / 1e4)::real as at_night
        where l.all_density is not null
    ) as k on true
    where l.city_id = p_city_id
)
insert into core.street_risks as r (edge_id, city_id, by_day, in_the_evening, at_night)
select k.edge_id, p_city_id, k.by_day, k.in_the_evening, k.at_night
from risks as k left join core.street_risks as o on o.edge_id = k.edge_id
where o.edge_id is null or (o.by_day, o.in_the_evening, o.at_night) is distinct from (k.by_day, k.in_the_evening, k.at_night)
order by k.edge_id
on conflict (edge_id) do update set
    by_day = excluded.by_day, in_the_evening = excluded.in_the_evening, at_night = excluded.at_night
$$;

comment on function core.refresh_street_risks(integer) is
'Refreshes core.street_risks for a city. It writes only the rows that have changed.';
