create or replace function core.alert_stage(p_alert core.alerts) returns text
language sql immutable parallel safe security invoker
as $$
select case
    when p_alert.state is null then 'new'
    when not p_alert.is_duress or p_alert.ended_at is not null then p_alert.state
    when p_alert.state = 'active' then 'duress'
    else 'duress_acknowledged'
end
$$;

comment on function core.alert_stage(core.alerts) is
'Returns an alert''s state in the terms of core.alert_transitions, where an open duress alert has two states of its own. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.alert_stage(core.alerts) to saferoute_api, saferoute_tasks;
