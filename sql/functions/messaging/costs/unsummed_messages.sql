create or replace function core.unsummed_messages(p_since date, p_until date) returns table (
    day date, channel text, country text, is_alert boolean, messages bigint, parts bigint, cost numeric, provider text
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
declare
    v_since constant timestamptz := greatest(p_since, (select max(t.day) + 1 from core.message_totals as t));
begin
    return query
    select m.at::date, m.channel, m.country, m.is_alert, count(*), sum(m.parts), sum(m.cost), m.provider
    from (
        select o.created_at as at, o.channel, o.country, false as is_alert, o.parts, o.cost, o.provider
        from core.outbound_messages as o
        where o.endpoint_id is null
        union all
        select c.charged_at, c.channel, c.country, true, c.parts, c.cost, c.provider
        from core.alert_charges as c
    ) as m
    where m.at >= v_since and m.at < p_until::timestamptz
    group by m.at::date, m.channel, m.country, m.is_alert, m.provider;
end
$$;

comment on function core.unsummed_messages(date, date) is
'Sums the messages of the UTC days from p_since until before p_until that core.message_totals does not have yet.';
