create or replace function core.alert_steps(p_alert core.alerts)
returns table (cause text, tier smallint, after interval, who text, channels text[])
language sql stable parallel safe security invoker
as $$
select
    s.cause, (s.tier + p_alert.tier_offset)::smallint, s.after, s.who,
    -- Whatever the plan says, the self-test uses only its built-in webhook, which costs nothing.
    case when p_alert.user_id = core.self_test_user() then '{webhook}' else s.channels end
from core.escalation_steps as s
where s.cause = (
    select e.cause
    from core.escalation_steps as e
    where e.cause in (
        '*', case when p_alert.is_drill then 'drill' when p_alert.is_duress then 'duress' else p_alert.cause end
    )
    order by e.cause = '*'
    limit 1
)
order by s.tier
$$;

comment on function core.alert_steps(core.alerts) is
'Returns the escalation steps that apply to an alert, in tier order. If the escalation has been restarted, the tier numbers continue from the earlier ones instead of starting again. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.alert_steps(core.alerts) to saferoute_api, saferoute_tasks;
