create or replace function core.refresh_time_of_day_factors(p_city_id integer) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
as $$
delete from core.time_of_day_factors as t where t.city_id = p_city_id;

insert into core.time_of_day_factors (city_id, neighbourhood, all_factors, street_factors)
select p_city_id, t.neighbourhood, array_agg(t.all_factor order by t.time_of_day), array_agg(t.street_factor order by t.time_of_day)
from (
    select
        core.time_of_day(w.week_part) as time_of_day,
        n.neighbourhood,
        sum(w.share * n.all_factor) / sum(w.share) as all_factor,
        sum(w.share * n.street_factor) / sum(w.share) as street_factor
    from core.week_hours() as w
    inner join core.risk_factors as f on f.week_hour = w.week_hour and f.city_id = p_city_id
    cross join lateral unnest(f.all_factors, f.street_factors)
        with ordinality as n (all_factor, street_factor, neighbourhood)
    group by 1, 2
) as t
group by t.neighbourhood
$$;

comment on function core.refresh_time_of_day_factors(integer) is
'Rebuilds a city''s core.time_of_day_factors from its core.risk_factors.';
