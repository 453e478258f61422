create or replace function core.write_risk_factors(
    p_city_id integer, p_all_scale float8, p_street_scale float8, p_sample_ids bigint[]
) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
as $$
with city as materialized (
    select h.week_hour, h.week_part, h.share, r.rate
    from core.week_hours() as h inner join core.city_hour_rates(p_city_id) as r on r.week_hour = h.week_hour
),
parts as (
    select c.week_part, sum(c.rate * c.share) as weight from city as c group by 1
),
-- Divide each neighbourhood's ratios by their weekly mean. The ratios then shift its risk between parts of the week
-- without changing its weekly total.
ratios as materialized (
    select
        n.neighbourhood, p.week_part,
        coalesce(r.ratio, 1) / sum(coalesce(r.ratio, 1) * p.weight) over (partition by n.neighbourhood) as ratio
    from core.neighbourhoods as n
    cross join parts as p
    left join core.neighbourhood_part_ratios(p_city_id) as r
        on r.neighbourhood = n.neighbourhood and r.week_part = p.week_part
    where n.city_id = p_city_id
),
factors as (
    select
        c.week_hour,
        array_agg(c.rate * r.ratio * p_all_scale order by r.neighbourhood) as all_factors,
        array_agg(c.rate * r.ratio * p_street_scale order by r.neighbourhood) as street_factors
    from city as c inner join ratios as r on r.week_part = c.week_part
    group by 1
),
-- Estimate the mean risk from a sample. 2,000 links give the mean within 4 %, whereas rating
-- 98,000 links for each of the 48 hours would take seconds.
sample as materialized (
    select l.length_m, l.neighbourhood, l.all_density * p_all_scale + l.street_density * p_street_scale as risk
    from core.road_links as l
    where l.edge_id = any(p_sample_ids)
),
means as (
    select c.week_hour, sum(s.length_m * least(1, s.risk * r.ratio * c.rate)) / sum(s.length_m) as mean_risk
    from sample as s
    inner join ratios as r on r.neighbourhood = s.neighbourhood
    inner join city as c on c.week_part = r.week_part
    group by 1
)
insert into core.risk_factors (city_id, week_hour, all_factors, street_factors, mean_risk)
select p_city_id, f.week_hour, f.all_factors, f.street_factors, coalesce(m.mean_risk, 0)
from factors as f left join means as m on m.week_hour = f.week_hour
$$;

comment on function core.write_risk_factors(integer, float8, float8, bigint[]) is
'Writes a city''s core.risk_factors, which turn crime density into risk. Each factor is the product of a scale (p_all_scale or p_street_scale), the hour''s crime rate (core.city_hour_rates) and the neighbourhood''s ratio (core.neighbourhood_part_ratios). The mean risk is estimated from the links p_sample_ids.';
