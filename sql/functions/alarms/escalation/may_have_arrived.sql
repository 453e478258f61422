create or replace function core.may_have_arrived(p_delivery core.alert_deliveries) returns boolean
language sql stable parallel safe security invoker
as $$
select p_delivery.attempts > 0 and (p_delivery.claim_id is not null or p_delivery.sent_at is not null)
$$;

comment on function core.may_have_arrived(core.alert_deliveries) is
'Returns whether a message was attempted, and no provider has reported it as lost. The function sets no search_path, '
'so that PostgreSQL can inline it.';
grant execute on function core.may_have_arrived(core.alert_deliveries) to saferoute_api, saferoute_tasks;
