create or replace view core.plan_assumptions as
select
    i.name,
    i.unit,
    i.meaning,
    i.as_of,
    i.is_measured,
    coalesce(s.per_second, i.low) as low,
    coalesce(s.per_second, i.likely) as likely,
    coalesce(s.per_second, i.high) as high,
    coalesce(s.provider || ' in ops.senders', i.source) as source
from core.plan_inputs as i
left join lateral (
    select
        f.provider,
        f.per_second
    from core.senders as f
    where i.name = 'sender_parts_a_second' and f.channel = 'sms' and f.prefixes <> '{}'
    order by f.place
    limit 1
) as s on s.per_second is not null
union all
select
    case c.parent when 'core.crime_data'::regclass then 'crime_leaves' else 'position_leaves' end as name,
    'tables' as unit,
    format('The leaves that %s has now.', c.parent) as meaning,
    current_date as as_of,
    false as is_measured,
    c.leaves as low,
    c.leaves as likely,
    c.leaves as high,
    'this database' as source
from ops.count_leaves() as c;
comment on view core.plan_assumptions is 'The rows of core.plan_inputs, with the stated rate of the first SMS sender, and the real numbers of leaves.';
