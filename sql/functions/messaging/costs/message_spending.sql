create or replace function core.message_spending(
    p_since date
) returns table (day date, channel text, country text, is_alert boolean, messages bigint, parts bigint, cost numeric, provider text)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select (m.at at time zone 'UTC')::date, m.channel, m.country, m.is_alert, count(*), sum(m.parts), sum(m.cost), m.provider
from (
    select o.created_at as at, o.channel, o.country, false as is_alert, o.parts, o.cost, o.provider
    from core.outbound_messages as o
    where o.endpoint_id is null
    union all
    select c.charged_at, c.channel, c.country, true, c.parts, c.cost, c.provider
    from core.alert_charges as c
) as m
where m.at >= p_since::timestamp at time zone 'UTC'
group by 1, 2, 3, 4, 8
$$;
comment on function core.message_spending(date) is
'Returns the cost of SMS, calls and e-mails for each UTC day since p_since, by channel, country and provider.';
