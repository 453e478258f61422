create or replace function core.alert_kind(p_alert core.alerts) returns text
language sql immutable parallel safe security invoker
as $$
select case when p_alert.is_duress then 'duress' else 'alert' end
$$;

comment on function core.alert_kind(core.alerts) is
'Returns the kind of message to send about an open alert: duress if the walker was forced to cancel it, otherwise alert. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.alert_kind(core.alerts) to saferoute_api, saferoute_tasks;
