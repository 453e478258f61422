create or replace function routing.hours(p_city_id integer)
returns table (week_hour smallint, all_factors float8[], street_factors float8[], mean_risk float8)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select f.week_hour, f.all_factors, f.street_factors, f.mean_risk
from core.risk_factors as f
where f.city_id = p_city_id
$$;

alter function routing.hours(integer) owner to saferoute_api;
comment on function routing.hours(integer) is
'Returns a city''s rows of core.risk_factors, which turn densities into risk for each hour.';
grant execute on function routing.hours(integer) to authenticator;
