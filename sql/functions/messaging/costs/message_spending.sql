create or replace function core.message_spending(p_since date) returns table (
    day date, channel text, country text, is_alert boolean, messages bigint, parts bigint, cost numeric, provider text
)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select t.day, t.channel, t.country, t.is_alert, t.messages, t.parts, t.cost, t.provider
from core.message_totals as t
where t.day >= p_since
union all
select u.* from core.unsummed_messages(p_since, 'infinity') as u
$$;
comment on function core.message_spending(date) is
'Returns the cost of SMS, calls and e-mails for each UTC day since p_since, by channel, country and provider.';
