create or replace function core.channel_plan(p_alert core.alerts, p_step text, p_is_first boolean)
returns table (first_tier smallint, due_tier smallint)
language sql stable parallel safe security invoker
as $$
select
    min(s.tier) filter (where n.is_named),
    case
        -- Inboxes and webhooks keep what they get, and wake nobody, so they need no repeats.
        when p_alert.tier > max(s.tier) and bool_or(n.is_named) and p_step not in ('live', 'webhook') then p_alert.tier
        else max(s.tier) filter (where n.is_named and s.tier <= p_alert.tier)
    end
from core.alert_steps(p_alert) as s
cross join lateral (
    select p_step = any(s.channels) and (s.who = 'everyone' or p_is_first = (s.who = 'first')) as is_named
) as n
$$;

comment on function core.channel_plan(core.alerts, text, boolean) is
'Returns the first tier that names a recipient''s channel, and the newest such tier or repeat that is due. Either may '
'be null. p_step is from core.channels. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.channel_plan(core.alerts, text, boolean) to saferoute_api, saferoute_tasks;
