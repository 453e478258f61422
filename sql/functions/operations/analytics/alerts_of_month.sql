create or replace function analytics.alerts_of_month(p_month date)
returns table (city text, people integer, told_within_s integer, answered_within_s integer, ended_within_s integer)
language sql stable strict parallel safe security definer
set search_path = core, public, pg_temp
rows 50
as $$
select
    c.name, s.people,
    -- Instead of the exact median, publish a random one of the k durations closest to the middle, where k is the
    -- smallest group size. The exact median could change when one person is added, and so reveal that person's
    -- duration.
    case when s.people is not null then g.told_within_s[s.chance] end,
    case when s.people is not null then g.answered_within_s[s.chance] end,
    case when s.people is not null then g.ended_within_s[s.chance] end
from core.alert_groups as g
inner join core.cities as c on c.city_id = g.city_id
cross join core.analytics_settings as k
cross join lateral (
    select
        core.at_least(g.people, k.smallest_group, g.draw::text) as people,
        1 + (hashtextextended(g.draw::text, 1) & 1048575) % cardinality(g.told_within_s) as chance
) as s
where g.month = p_month
$$;

comment on function analytics.alerts_of_month(date) is
'Returns the rows of alert_response_times for the month that begins on p_month, one per city. The figures are null if nobody or too few people had an alert there.';
grant execute on function analytics.alerts_of_month(date) to analyst;
