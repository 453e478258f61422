create or replace function core.plan_city_prices()
returns table (provider text, item text, price numeric, unit text, detail text, source text, as_of date)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    '*', 'sms_cities',
    coalesce(avg(core.message_price('sms', core.message_country('+' || p.prefix))), core.message_price('sms', '*')),
    'USD/part',
    coalesce(
        'the average over the imported cities, in ' || string_agg(distinct p.country, ', ' order by p.country),
        'the default price, because no imported city has a known country'
    ),
    'core.message_costs', current_date
from core.cities as c
cross join lateral core.city_facts(c) as f
inner join core.plan_countries as p on p.country = f.country
$$;

comment on function core.plan_city_prices() is
'Returns the prices that forecasts derive from the imported cities. sms_cities is the price of an SMS part in core.message_costs, with each city counting equally.';
